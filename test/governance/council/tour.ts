// A tour of a council that meets, decides and is overruled by the members.
import { USUAL_COUNCIL } from '#community';
import { charterNow } from '../../support/requests.ts';
import { MEMBERS } from '../../tours/sight.ts';
import type { CastTour } from '../../tours/tour.ts';

export const council: CastTour = {
  sight: {
    CouncilListed: MEMBERS,
    CouncilVoteRecorded: MEMBERS,
    CouncilVoteConfirmed: MEMBERS,
    CouncilVoteDisowned: MEMBERS,
    CouncilVoteTakenBack: MEMBERS,
  },
  rules: { council: { ...USUAL_COUNCIL, reading: { seconds: 0 }, voting: { days: 1 } } },

  async walk(town) {
    const { zara, oren, iva, mira, founders, does, makes, refuses, readsAll } = town;
    async function forCouncil(title: string, measure: object) {
      const text = { title, prose: 'As told.', measure, writtenAgainst: await charterNow(town.url) };
      const proposal = await makes(mira, 'POST /proposals', { ...text, decidedBy: 'council' });
      await does(mira, `POST /proposals/${proposal}/submission`);
      await does(zara, `POST /proposals/${proposal}/admission`);
      return proposal;
    }
    await town.addsMaterial('brass');
    const clauses = [{ kind: 'untouchable', id: 'stays', materials: ['brass'], parties: 'all-external' }];
    const protocol = await forCouncil('Brass stays', { kind: 'adopt-protocol', protocol: 'brass', clauses });
    const scope = { materials: ['brass'], parties: 'all-external', exceptions: [] };
    const raising = { kind: 'raise-barrier', scope, transit: 'return', reasons: 'So.', until: town.in({ days: 30 }) };
    const barrier = await forCouncil('No brass leaves', raising);
    const fee = await forCouncil('A fee of two', { kind: 'resolution' });

    const meeting = { title: 'Council', place: 'The shed', beginsAt: town.in({ hours: 73 }), proposals: [protocol] };
    const session = await makes(zara, 'POST /sessions', { ...meeting, council: true });
    await town.passes({ hours: 73 });
    await does(zara, `POST /sessions/${session}/opening`);
    for (const one of [...founders, mira]) await does(one, `PUT /sessions/${session}/presence`);
    await does(oren, `POST /proposals/${protocol}/room-vote`, { session, textRevision: 1 });
    for (const proposal of [barrier, fee]) await does(zara, `POST /proposals/${proposal}/freeze`);
    await town.passes({});
    for (const proposal of [protocol, barrier, fee]) await town.votes(proposal, 'yes', founders);
    await town.passes({ minutes: 15 });
    await does(zara, `POST /sessions/${session}/close`);
    await town.passes({ days: 4 });
    for (const proposal of [protocol, barrier, fee]) await town.expectState(proposal, 'enacted');

    // A vote at the table is taken back, then disowned, and stands the third time.
    const hours = await forCouncil('The yard opens at nine', { kind: 'resolution' });
    const onPaper = { title: 'Council', heldOn: town.in({ days: -1 }).slice(0, 10), council: true };
    const table = await makes(zara, 'POST /sessions/past', onPaper);
    const atTable = `/proposals/${hours}/council-vote`;
    const early = await makes(zara, 'POST /sessions/past', { ...onPaper, heldOn: town.in({ days: -25 }).slice(0, 10) });
    const allYes = founders.map(({ id }) => ({ person: id, vote: 'yes' }));
    await refuses('NoPowersThen', zara, `POST ${atTable}`, { session: early, textRevision: 1, votes: allYes });
    async function records(against = iva) {
      const votes = [zara, oren, iva].map((one) => ({ person: one.id, vote: one === against ? 'no' : 'yes' }));
      return { record: await makes(zara, `POST ${atTable}`, { session: table, textRevision: 1, votes }) };
    }
    await does(zara, `POST ${atTable}/withdrawal`, await records());
    await does(oren, `POST ${atTable}/disowning`, await records());
    await does(zara, `POST /sessions/${table}/agreements`, {
      text: 'The yard opens at nine',
      who: iva.id,
      decision: hours,
    });
    await does(iva, `POST ${atTable}/confirmation`, await records(oren));
    await town.passes({ days: 4 });
    await town.expectState(hours, 'enacted');
    await readsAll(mira, atTable, `/proposals/${hours}`, '/council/votes', `/sessions/${table}/minutes`);

    await town.approves({ kind: 'repeal-protocol', protocol: 'brass' }, { kind: 'resolution', ends: fee });
    await readsAll(mira, `/proposals/${protocol}`, `/proposals/${protocol}/recount`, '/proposals?decidedBy=council');
    await readsAll(mira, '/resolutions', '/barriers', `/sessions/${session}`, `/sessions/${session}/minutes`);
  },
};
