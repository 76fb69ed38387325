// A tour of ballots, receipts, the outlook and the recount, and of a vote that closes early or late.
import { randomUUID } from 'node:crypto';
import { DECISION_READERS, EVERYBODY, MEMBERS } from '../../tours/sight.ts';
import type { CastTour, WatchedTown } from '../../tours/tour.ts';

export const voting: CastTour = {
  sight: {
    RollSealed: DECISION_READERS,
    VotingOpened: DECISION_READERS,
    PollsClosed: DECISION_READERS,
    VotingExtended: DECISION_READERS,
    AvailabilityConfirmed: EVERYBODY,
    AvailabilityWatched: DECISION_READERS,
    VotingClosed: DECISION_READERS,
    ProposalCertified: DECISION_READERS,
    BallotCast: MEMBERS,
    BallotWithdrawn: MEMBERS,
    VotersReminded: MEMBERS,
  },

  async walk(town) {
    const path = `/proposals/${await town.frozen('A ferry')}`;
    await casting(town, path);
    await following(town, path);
    await recounting(town, path);
    await closingEarlyAndLate(town);
  },
};

async function casting(town: WatchedTown, path: string): Promise<void> {
  const { zara, oren, iva, merle, meridian, does, refuses } = town;
  const ballot = `${path}/ballot`;
  await does(zara, `PUT ${ballot}`, { choice: 'no' });
  await does(zara, `PUT ${ballot}`, { choice: 'yes' });
  await refuses('SameChoice', zara, `PUT ${ballot}`, { choice: 'yes' });
  await does(iva, `PUT ${ballot}`, { choice: 'abstain' });
  await does(iva, `DELETE ${ballot}`);
  await refuses('NoBallot', iva, `DELETE ${ballot}`);
  await does(zara, `POST ${path}/reminders`);
  await refuses('RemindedRecently', iva, `POST ${path}/reminders`);
  await refuses('NotYoursToRemind', merle, `POST ${path}/reminders`);
  const late = await town.member('Late');
  await refuses('NotOnRoll', late, `PUT ${ballot}`, { choice: 'no' });
  await does(late, 'POST /membership/resignation');
  const headers = { 'biolithic-on-behalf-of': meridian };
  await refuses('VotesInOwnName', merle, `PUT ${ballot}`, { choice: 'no' }, { headers });
  const { position } = await town.reads<{ position: number }>(zara, ballot);
  await does(zara, `GET /receipts/${position}`);
  await refuses('NotFound', oren, `GET /receipts/${position}`);
}

async function following(town: WatchedTown, path: string): Promise<void> {
  const { oren, iva, merle, refuses, readsAll } = town;
  const unfrozen = `/proposals/${await town.admitted('Not yet')}`;
  const unknown = `/proposals/${randomUUID()}`;
  await readsAll(oren, `${path}/ballot`, `${path}/outlook`, `${path}/outlook?threshold=2/3&quorum=1/2&floor=1/4`);
  await readsAll(oren, `${path}/roll-entry`, `${path}/tally-over-time?points=3`);
  await readsAll(iva, path, `${path}/ballots?limit=1`, '/my-page');
  for (const part of ['outlook', 'recount', 'ballots', 'tally-over-time'])
    await refuses('MembersOnly', merle, `GET ${path}/${part}`);
  for (const part of ['recount', 'roll-entry']) await refuses('NotFound', oren, `GET ${unknown}/${part}`);
  await refuses('InvalidRules', oren, `GET ${path}/outlook?threshold=1/3`);
  await refuses('NotCertified', oren, `GET ${path}/recount`);
  await refuses('NotOnRoll', merle, `GET ${path}/roll-entry`);
  await refuses('RollNotSealed', oren, `GET ${unfrozen}/roll-entry`);
  await refuses('VotingNotOpen', oren, `GET ${unfrozen}/tally-over-time`);
}

async function recounting(town: WatchedTown, path: string): Promise<void> {
  const { zara, oren, voters, does, refuses, readsAll } = town;
  for (const voter of voters.slice(1)) await does(voter, `PUT ${path}/ballot`, { choice: 'yes' });
  await town.passes({ days: 2 });
  await refuses('VotingNotOpen', oren, `GET ${path}/outlook`);
  await refuses('VotingNotOpen', zara, `PUT ${path}/ballot`, { choice: 'no' });
  await readsAll(zara, `${path}/recount`, `${path}/recount?threshold=%3E2/3`, `${path}/ballot`);
  await refuses('InvalidRules', oren, `GET ${path}/recount?quorum=3/2`);
}

async function closingEarlyAndLate(town: WatchedTown): Promise<void> {
  // Nobody votes until the last hour. Then the result turns, and the vote is extended.
  const late = await town.frozen('In the end');
  await town.passes({ hours: 23 });
  await town.votes(late);
  await town.passes({ days: 1 });

  const early = await town.frozen('Soup');
  await town.votes(early, 'yes', [...town.voters, town.chio, town.arno, town.anke]);
  await town.does(town.zara, `POST /proposals/${early}/early-close`);
  await town.passes({ hours: 1 });
  await town.readsAll(town.zara, `/proposals/${early}`, `/proposals/${early}/recount`);
}
