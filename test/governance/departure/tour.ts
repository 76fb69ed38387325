// A tour of what happens to a proposal when its proposer leaves.
import { AUDITORS, DECISION_READERS } from '../../tours/sight.ts';
import type { CastTour } from '../../tours/tour.ts';

export const departure: CastTour = {
  sight: {
    ProposalTakenOver: DECISION_READERS,
    UndertakingsListed: AUDITORS,
    DutiesListed: AUDITORS,
  },

  async walk(town) {
    const { mira, goro, does, refuses, readsAll } = town;
    const leaver = await town.member('Leaver');
    const path = `/proposals/${await town.admitted('Benches', undefined, leaver)}`;
    await refuses('ProposerIsMember', goro, `POST ${path}/takeover`);
    await town.drafted('Never submitted', undefined, leaver);
    await does(leaver, 'POST /membership/resignation');
    await readsAll(mira, '/my-page');
    await does(goro, `POST ${path}/takeover`);
  },
};
