// Two ordinary meetings. At midsummer, what too few cared to vote on online is decided in the hall, by hands and on phones.
import { MEMBERS } from './cast.ts';
import type { Script } from './script.ts';
import { ELECTORATE } from './voting.ts';

const BEGINS = '2147-07-01T18:00:00Z';
const TELLERS = MEMBERS.slice(24, 26).map(({ name }) => name);
const PRESENT = ELECTORATE.slice(0, 48);
const ids = (names: readonly string[]): string[] => names.map((name) => `{${name}}`);

/** Everybody in the hall votes on their phone, and the vote closes by itself. It takes a quarter of an hour. */
function voteNow(s: Script, proposal: string, against: number): void {
  s.send('zara', `POST /proposals/{${proposal}}/room-vote`, { session: '{midsummer}', textRevision: 1 });
  s.pass(0.05);
  for (const [n, voter] of PRESENT.entries())
    s.send(voter, `PUT /proposals/{${proposal}}/ballot`, { choice: n < PRESENT.length - against ? 'yes' : 'no' });
  s.pass(0.2);
}

function votesInTheRoom(s: Script): void {
  voteNow(s, 'benches', 4);
  s.send('iva', 'GET /proposals/{benches}', undefined, {
    answer: { outcome: 'passed', certificate: { yes: 44, no: 4, closedEarly: true } },
    tell: 'The benches were on the agenda in time. The hall votes for them on its phones, within minutes.',
  });
  const words = 'We meet only in summer from now on.';
  const motion = { title: words, prose: words, measure: { kind: 'resolution' } };
  s.send('kaito', 'POST /proposals', motion, { save: { summers: 'id' } });
  s.send('kaito', 'POST /proposals/{summers}/submission');
  s.send('kaito', 'POST /sessions/{midsummer}/motions', { proposal: '{summers}' });
  voteNow(s, 'summers', 18);
  s.send('iva', 'GET /proposals/{summers}/recount', undefined, {
    answer: { agrees: true, certificate: { outcome: 'NoMajorityOfAll' } },
    tell: 'Kaito moves from the floor that they meet only in summer. The hall agrees, but it is not the majority of all members.',
  });
  s.send('kaito', 'POST /proposals/{summers}/withdrawal');
}

export function midsummerMeeting(s: Script): void {
  const proposal = '/proposals/{song}';
  const text = {
    title: 'A song for the carnival',
    prose: 'We have no anthem, so let’s open the carnival with the dredgers’ song.',
  };
  s.send('kaito', 'POST /proposals', { ...text, measure: { kind: 'resolution' } }, { save: { song: 'id' } });
  s.send('kaito', `POST ${proposal}/submission`);
  s.send('oren', `POST ${proposal}/admission`, { textRevision: 1 });
  const benches = { title: 'Benches along the dyke', prose: 'We build six benches from the old lock gates.' };
  s.send('kaito', 'POST /proposals', { ...benches, measure: { kind: 'resolution' } }, { save: { benches: 'id' } });
  s.send('kaito', 'POST /proposals/{benches}/submission');
  s.send('oren', 'POST /proposals/{benches}/admission', { textRevision: 1 });
  const proposals = ['{song}', '{benches}'];
  const meeting = { title: 'Midsummer meeting', place: 'Biovivarium', beginsAt: BEGINS, proposals };
  s.send('zara', 'POST /sessions', meeting, { save: { midsummer: 'id' } });
  s.send('zara', `POST ${proposal}/show-of-hands`, { session: '{midsummer}', textRevision: 1 });
  for (const steward of ['zara', 'iva']) s.send(steward, `PUT ${proposal}/tellers`, { tellers: ids(TELLERS) });

  s.on(BEGINS);
  s.send('zara', 'POST /sessions/{midsummer}/opening');
  for (const person of PRESENT) s.send('zara', `PUT /sessions/{midsummer}/attendance/{${person}}`);
  const hands = { yes: 39, no: 6, abstain: 3 };
  for (const teller of TELLERS) s.send(teller, `PUT ${proposal}/hands`, { present: ids(PRESENT), ...hands });
  s.pass(0.5);
  votesInTheRoom(s);
  s.pass(1);
  s.send('zara', 'POST /sessions/{midsummer}/close');
  s.send('iva', `GET ${proposal}`, undefined, {
    answer: { outcome: 'passed', certificate: { ...hands, hands: { present: PRESENT.length } } },
    tell: 'At the midsummer meeting they settle for a song, by a show of hands. Two tellers count 39 for and 6 against.',
  });
}

/** It begins at once. Closing it calls next week's. */
export function weeklyYardMeeting(s: Script): void {
  const meeting = { title: 'Yard meeting', place: 'The sorting shed', repeats: 'weekly' };
  const path = '/sessions/{yard-meeting}';
  s.send('zara', 'POST /sessions', meeting, { save: { 'yard-meeting': 'id' } });
  s.send('kaito', `POST ${path}/items`, { words: 'The scale sticks in the cold' });
  s.send('zara', `POST ${path}/opening`);
  for (const person of PRESENT.slice(0, 9)) s.send('zara', `PUT ${path}/attendance/{${person}}`);
  const repair = { item: 1, text: 'Clean and oil the scale.', who: '{kaito}', due: '2148-01-12' };
  s.send('zara', `POST ${path}/agreements`, repair);
  s.send('zara', `POST ${path}/agreements`, { text: 'Whoever leaves last sweeps the shed.' });
  s.send('zara', `POST ${path}/close`, undefined, {
    tell: 'The yard crew now meets every week. They agree that Kaito oils the scale, and that whoever leaves last sweeps.',
  });
}
