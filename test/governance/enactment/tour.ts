// A tour of what holds back a proposal that has passed: the contest period, the timelock and the guardian's veto.
// It ends with an election that replaces the guardian, and a winner who declines.
import { LASTING_EMERGENCY } from '../../support/town-with-cast.ts';
import { AUDITORS, DECISION_READERS, MEMBERS } from '../../tours/sight.ts';
import type { CastTour } from '../../tours/tour.ts';

export const enactment: CastTour = {
  sight: {
    ProposalContestable: DECISION_READERS,
    ProposalTimelocked: DECISION_READERS,
    ProposalReleased: DECISION_READERS,
    VetoCast: DECISION_READERS,
    ProposalVetoed: DECISION_READERS,
    OverrideVotingOpened: DECISION_READERS,
    VetoUpheld: DECISION_READERS,
    UndertakingSettled: AUDITORS,
    RoleDeclined: MEMBERS,
  },

  rules: {
    emergency: LASTING_EMERGENCY,
    contest: { ordinary: { days: 1 } },
    veto: {
      guardians: 1,
      grounds: ['unlawful'],
      window: { days: 1 },
      override: { quorum: { n: 1, d: 3 }, threshold: { n: 2, d: 3, strict: false }, floor: { n: 0, d: 1 } },
    },
  },

  async walk(town) {
    const { zara, iva, goro, does, refuses, readsAll, votes, expectState } = town;
    const vetoed = async (): Promise<string> => {
      const proposal = await town.frozen('Against the law');
      const path = `/proposals/${proposal}`;
      await votes(proposal);
      await town.passes({ days: 1 });
      await expectState(proposal, 'contestable');
      await town.passes({ days: 1 });
      await expectState(proposal, 'timelocked');
      await refuses('GuardianRequired', zara, `POST ${path}/veto`, { ground: 'unlawful', reasons: 'None.' });
      await refuses('GroundNotListed', goro, `POST ${path}/veto`, { ground: 'breaks-charter', reasons: 'None.' });
      await does(goro, `POST ${path}/veto`, { ground: 'unlawful', reasons: 'It is not for us to say.' });
      await readsAll(iva, path, `${path}/outlook`, `${path}/roll-entry`, `${path}/recount`, '/my-page');
      return proposal;
    };

    const overridden = await vetoed();
    await votes(overridden, 'yes');
    await town.passes({ days: 1 });
    await expectState(overridden, 'contestable');
    await town.passes({ days: 1 });
    await expectState(overridden, 'enacted');

    await votes(await vetoed(), 'no');
    await town.passes({ days: 2 });

    const options = [iva, town.chio, town.mira].map(({ id: person }, n) => ({
      option: `candidate-${n}`,
      title: `Candidate ${n}`,
      prose: 'As told.',
      measure: { kind: 'grant-role', person, role: 'guardian' },
    }));
    const board = { kind: 'choose-one', method: 'ranked', seats: 2, replacesHolders: true, options };
    const election = await town.frozen('Two new guardians', board);
    await votes(election, 'candidate-2>candidate-0>candidate-1');
    for (const days of [1, 1]) await town.passes({ days });
    await refuses('NoVeto', goro, `POST /proposals/${election}/veto`, { ground: 'unlawful', reasons: 'I stay.' });
    // The tour's readers must keep their roles, so it ends within the timelock.
    await expectState(election, 'timelocked');
    await does(town.mira, 'POST /roles/guardian/declining');
    await refuses('NoTermWon', town.mira, 'POST /roles/guardian/declining');
    await readsAll(iva, `/proposals/${election}`, `/proposals/${election}/recount`);
  },
};
