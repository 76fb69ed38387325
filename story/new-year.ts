// The first week of January 2148. It ends with matters that are open: for everybody, and for each of the people whom visitors of the example can be.
import { openCase, settledCase } from './cases.ts';
import { actsFor, MEMBERS, PARTS } from './cast.ts';
import { weeklyYardMeeting } from './meeting.ts';
import { keep, ourLot } from './stock.ts';
import { repairFair } from './gatherings.ts';
import { openIncident } from './incidents.ts';
import type { Lot, Script } from './script.ts';
import { reportedAttempts } from './siphoning.ts';
import { adopt, ballot, ELECTORATE, propose, vote } from './voting.ts';

const nameOf = (n: number): string => MEMBERS[n]?.name as string;
const BOATMAN = nameOf(20);
const EELWIFE = nameOf(45);
/** Everybody but those who are to vote themselves. The arbiter, the guardian and the chronicler have other things to try. */
const YET_TO_VOTE = PARTS.filter(({ key }) => !['arbiter', 'guardian', 'chronicler'].includes(key));
const VOTERS = ELECTORATE.filter((voter) => !YET_TO_VOTE.some(({ name }) => name === voter));

const day = (s: Script, date: number): void => s.on(`2148-01-0${date}T12:00:00Z`);

/** Nothing keeps copper from outsiders yet. The last one who asks for it still waits for an answer. */
function copper(s: Script): void {
  for (const [i, party] of ['deepwell', 'meridian', 'ferrum'].entries()) {
    day(s, i + 1);
    const lot = keep(ourLot(s, 'copper-scrap', 'community'));
    s.send(
      actsFor(party),
      'POST /requests',
      { party: `{${party}}`, lot: `{${lot.name}}`, purpose: 'For a smelter' },
      { for: `{${party}}`, save: { [`copper-${i}`]: 'id' } },
    );
    if (party !== 'ferrum') s.send(actsFor('community'), `POST /requests/{copper-${i}}/refusal`);
  }
  s.tell('Three outsiders have asked for copper in three days.');
}

/** Three votes: as they stand, one passes, one fails by a single ballot, and one has too few voters. */
function votes(s: Script): void {
  const opensAt = '2148-01-04T14:00:00Z';
  propose(s, {
    name: 'copper-stays',
    title: 'Copper stays here',
    prose:
      'Copper has gone missing twice, and outsiders have asked for it three times this week. From now on, all of it stays here.',
    measure: adopt('copper-stays', {
      kind: 'untouchable',
      id: 'copper',
      materials: ['copper-scrap'],
      parties: 'all-external',
      exceptions: [],
    }),
    proposer: nameOf(29),
    admittedBy: 'oren',
    opensAt,
    closesAt: '2148-01-21T20:00:00Z',
  });
  propose(s, {
    name: 'market',
    title: 'Saturday market on the quay',
    prose: 'Reserve the quay for market stalls until noon on Saturdays. The boats can wait.',
    measure: { kind: 'resolution' },
    proposer: nameOf(39),
    admittedBy: 'iva',
    opensAt,
    closesAt: '2148-01-22T18:00:00Z',
  });
  propose(s, {
    name: 'witnesses',
    title: 'Two witnesses are enough',
    prose: 'It takes three witnesses to confirm sabotage. On a night shift there are only two.',
    measure: { kind: 'change-rules', rules: { corroborations: 2 } },
    proposer: nameOf(37),
    admittedBy: 'kaito',
    opensAt,
    closesAt: '2148-01-24T20:00:00Z',
  });
  s.tell(
    '3 January 2148. Three votes are called: on copper, on a Saturday market, and on how many witnesses it takes to confirm sabotage.',
  );
  otherWays(s, opensAt);
}

const words = (option: string, title: string, prose: string) => ({
  option,
  title,
  prose,
  measure: { kind: 'resolution' },
});

/** Two are choices between several; in the third one nobody can read a ballot before the close. */
function otherWays(s: Script, opensAt: string): void {
  propose(s, {
    name: 'ferry',
    title: 'What should we do with the old ferry?',
    prose: 'She still floats, but she will never sail again.',
    measure: {
      kind: 'choose-one',
      method: 'ranked',
      options: [
        words('school', 'A school on the water', 'Twelve desks and a stove.'),
        words('kitchen', 'A kitchen for the quay', 'Soup from noon until it runs out.'),
        words('reef', 'A reef for the eels', 'Sink her gently, beyond the breakwater.'),
      ],
    },
    proposer: nameOf(33),
    admittedBy: 'iva',
    opensAt,
    closesAt: '2148-01-25T20:00:00Z',
  });
  propose(s, {
    name: 'workshop',
    title: 'Which evening should the workshop open?',
    prose: 'The lathe is free on three evenings. We will open on the one that suits the most people.',
    measure: {
      kind: 'choose-one',
      method: 'approval',
      options: [
        words('tuesday', 'On Tuesdays', 'From six, with soup.'),
        words('thursday', 'On Thursdays', 'From seven, after the choir.'),
        words('sunday', 'On Sundays', 'From four, with the children.'),
      ],
    },
    proposer: nameOf(41),
    admittedBy: 'kaito',
    opensAt,
    closesAt: '2148-01-27T20:00:00Z',
  });
  const quiet = nameOf(35);
  s.send(
    quiet,
    'POST /proposals',
    {
      title: 'No more canvassers on the quay',
      prose: 'People who pay for votes have no business here.',
      measure: { kind: 'resolution' },
      privacy: 'sealed',
    },
    { save: { canvassers: 'id' } },
  );
  s.send(quiet, 'POST /proposals/{canvassers}/submission');
  s.send('oren', 'POST /proposals/{canvassers}/admission', { textRevision: 1 });
  s.send('oren', 'POST /proposals/{canvassers}/freeze', {
    textRevision: 1,
    opensAt,
    closesAt: '2148-01-26T20:00:00Z',
    trusteeKeys: [],
  });
  s.tell(
    'Three more are called: on the old ferry, on the workshop’s open evening, and a sealed one on paid canvassers.',
  );
}

/** A day's ballots in all of them. */
function ballots(s: Script, from: number): void {
  vote(s, 'copper-stays', VOTERS.slice(from * 16, from * 16 + 16), { yes: 66, no: 26 }, 1);
  for (const [i, voter] of VOTERS.slice(from * 14, from * 14 + 14).entries())
    ballot(s, 'market', voter, i % 2 === 0 ? 'no' : 'yes');
  vote(s, 'witnesses', VOTERS.slice(from * 12, from * 12 + 12), { yes: 74, no: 18 }, 1);
  const ways = ['school>kitchen', 'kitchen>reef>status-quo', 'school=kitchen', 'reef>school'];
  for (const [i, voter] of VOTERS.slice(from * 9, from * 9 + 9).entries())
    s.send(voter, 'PUT /proposals/{ferry}/ballot', { choice: ways[i % ways.length] as string });
  const evenings = ['tuesday,thursday', 'thursday', 'sunday,thursday', 'tuesday', 'none'];
  for (const [i, voter] of VOTERS.slice(from * 7, from * 7 + 7).entries())
    s.send(voter, 'PUT /proposals/{workshop}/ballot', { choice: evenings[i % evenings.length] as string });
  for (const [i, voter] of VOTERS.slice(from * 8, from * 8 + 8).entries())
    s.send(voter, 'PUT /proposals/{canvassers}/ballot', { choice: i % 5 === 4 ? 'no' : 'yes' }, { sealed: true });
}

/** It is talked about, and waits for a steward to bring it to its vote. */
function bridge(s: Script): void {
  const proposer = nameOf(22);
  s.send(
    proposer,
    'POST /proposals',
    {
      title: 'A footbridge over the inlet',
      prose:
        'Our children walk forty minutes around the inlet to school. A bridge of mycelium board would cut that to four.',
      measure: { kind: 'resolution' },
    },
    { save: { bridge: 'id' } },
  );
  s.send(proposer, 'POST /proposals/{bridge}/submission');
  s.send('oren', 'POST /proposals/{bridge}/admission', { textRevision: 1 });
  s.pass(1);
  s.send(
    BOATMAN,
    'POST /proposals/{bridge}/comments',
    { text: 'My mast is six metres high. Will it fit under your bridge?' },
    { save: { mast: 'id' } },
  );
  s.pass(0.5);
  s.send(proposer, 'POST /proposals/{bridge}/comments', {
    text: 'It opens in the middle. The children are already fighting over who pulls the rope.',
    replyTo: '{mast}',
  });
  s.pass(0.5);
  s.send(EELWIFE, 'POST /proposals/{bridge}/comments', { text: 'Fine by me, if the piles stay out of the eel run.' });
  s.tell(
    'Wren wants a footbridge over the inlet, so that the children get to school in four minutes. The boatman asks about his mast.',
  );
}

/** The council meets in five days. */
function council(s: Script): void {
  s.send('zara', 'POST /sessions', {
    title: 'First council meeting of the year',
    place: 'Hall of the Biolooms',
    beginsAt: '2148-01-12T19:00:00Z',
    proposals: ['{bridge}', '{copper-stays}'],
    items: [{ words: 'Who will repair the sluice in basin two?' }, { words: '5% more pay for the night watch' }],
  });
}

function poll(s: Script): void {
  const dates = ['2148-01-20T10:00:00Z', '2148-01-21T10:00:00Z', '2148-01-27T10:00:00Z'];
  s.send('oren', 'POST /polls', { question: 'When do we clear the eel run?', dates }, { save: { 'eel-run': 'id' } });
  const replies = [[0, 1], [1], [1, 2], [0, 1, 2], [2]];
  for (const [i, ticked] of replies.entries()) s.send(nameOf(40 + i), 'PUT /polls/{eel-run}/reply', { ticked });
  s.tell('Oren asks the group when to clear the eel run.');
}

/** A text and a newcomer, both for a steward to let in. */
function atTheDoor(s: Script): void {
  const proposer = nameOf(32);
  s.send(
    proposer,
    'POST /proposals',
    {
      title: 'Bicycles on the dyke',
      prose: 'The path on the dyke is wide enough for walkers and bicycles. Let both use it.',
      measure: { kind: 'resolution' },
    },
    { save: { bicycles: 'id' } },
  );
  s.send(proposer, 'POST /proposals/{bicycles}/submission');
  s.send('oren', 'POST /invitations', undefined, { save: { 'malia-invitation': 'invitation', 'malia-code': 'code' } });
  s.accept('malia', 'Malia Kealoha');
}

const LEVELS =
  'time,basin,centimetres\n2148-01-06T01:00:00Z,2,140\n2148-01-06T02:00:00Z,2,96\n2148-01-06T03:00:00Z,2,31\n';

function sluice(s: Script): void {
  const reporter = nameOf(52);
  const neighbour = nameOf(57);
  s.send(reporter, 'POST /evidence', undefined, {
    file: { type: 'text/plain', text: LEVELS },
    save: { levels: 'hash' },
  });
  s.send(
    reporter,
    'POST /sabotage',
    {
      facility: '{biovivarium}',
      statement:
        'Somebody opened the sluice of basin two at night. The padlock had been cut and was lying in the grass.',
      evidence: ['{levels}'],
      occurredAt: '2148-01-06T01:30:00Z',
    },
    { save: { sluice: 'id' } },
  );
  s.pass(1);
  s.send(
    neighbour,
    'POST /sabotage/{sluice}/corroborations',
    { statement: 'I heard the water at half past one, and saw a boat with no lights.' },
    {
      tell: '6 January. Basin two of the Biovivarium ran dry in the night: its sluice was opened. One neighbour heard it; two more witnesses are needed.',
    },
  );
}

/** Offers that wait for an answer, and a request. */
function underWay(s: Script): void {
  const send = (material: string, to: string): void => {
    s.offer(keep(ourLot(s, material, 'community')), to, actsFor('community'), 'custody');
    s.pass(0.2);
  };
  send('bioplastic-pellets', 'bioreactor-three');
  send('textile-fibre', 'biolooms');
  send('timber', PARTS[1]?.name as string);
  s.passOn(ourLot(s, 'glass-cullet', 'community'), 'tidal-carriers', actsFor, 'custody', 'On the water');

  const flakes = keep(ourLot(s, 'pet-flakes', 'community'));
  const asks = (lot: Lot, purpose: string, name: string): void =>
    s.send(
      'meridian-agent',
      'POST /requests',
      { party: '{meridian}', lot: `{${lot.name}}`, purpose },
      { for: '{meridian}', save: { [name]: 'id' } },
    );
  asks(flakes, 'Packaging', 'flakes-wanted');
  s.pass(0.5);
  s.offer(flakes, 'meridian', actsFor('community'), 'ownership-and-custody', { request: 'flakes-wanted' });
  asks(ourLot(s, 'digestate', 'bioreactor-three'), 'For our terraces', 'terraces');
}

export function newYear(s: Script): void {
  copper(s);
  votes(s);
  day(s, 4);
  s.on('2148-01-04T14:00:00Z');
  ballots(s, 0);
  day(s, 5);
  bridge(s);
  ballots(s, 1);
  settledCase(s);
  day(s, 6);
  weeklyYardMeeting(s);
  sluice(s);
  ballots(s, 2);
  day(s, 7);
  ballots(s, 3);
  openIncident(s);
  reportedAttempts(s);
  atTheDoor(s);
  underWay(s);
  council(s);
  poll(s);
  repairFair(s);
  openCase(s);
  for (const [name, outcome] of [
    ['copper-stays', 'passed'],
    ['market', 'NotApproved'],
    ['witnesses', 'NoQuorum'],
  ] as const) {
    s.send('iva', `GET /proposals/{${name}}/outlook`, undefined, { answer: { outcome } });
  }
  s.tell(
    '7 January 2148. Six votes are open, loads are on their way, a bridge waits for its vote, and a council meeting has been called.',
  );
}
