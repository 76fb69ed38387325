// August to December: the sabotaged bioreactor, the emergency summit, the Post-Consumer Carnival under blockade, and what came after.
import { callForHelp } from './calls-for-help.ts';
import { actsFor, KEEPERS, LIVING, MEMBERS, placeOf, RAIDERS } from './cast.ts';
import { isFree, keep, ourLot } from './stock.ts';
import { carnivalMorning } from './gatherings.ts';
import { reactorAlarm, reactorIncidentCloses } from './incidents.ts';
import { ivaGoesLive, ivaReports } from './live.ts';
import { raceBegins, raceIsWon } from './response.ts';
import type { Script } from './script.ts';
import { flood, twoSignatures } from './two-signatures.ts';
import { secondLooks, timeToObject } from './second-looks.ts';
import { adopt, ballot, count, ELECTORATE, propose, resolve, vote } from './voting.ts';
import { planYard } from './yard/index.ts';
import { proposeShares, voteOnShares } from './yard/runs.ts';

const TEMPERATURES =
  'time,vessel,celsius\n2147-08-11T23:40:00Z,3,37.1\n2147-08-12T00:10:00Z,3,58.9\n2147-08-12T00:40:00Z,3,71.4\n';

export function sabotage(s: Script): void {
  reactorAlarm(s);
  const reporter = actsFor('bioreactor-three');
  const witnesses = MEMBERS.slice(60, 64).map(({ name }) => name) as [string, string, string, string];
  s.send(reporter, 'POST /evidence', undefined, {
    file: { type: 'text/plain', text: TEMPERATURES },
    save: { temperatures: 'hash' },
  });
  s.send(reporter, 'POST /evidence', undefined, {
    file: { type: 'text/plain', text: 'The lock of the heating cabinet is cut. Fresh filings on the floor.\n' },
    save: { 'lock-note': 'hash' },
  });
  s.send(
    reporter,
    'POST /sabotage',
    {
      facility: '{bioreactor-three}',
      statement: 'Somebody overrode the heating at night. The batch is dead.',
      evidence: ['{temperatures}', '{lock-note}'],
      occurredAt: '2147-08-12T00:10:00Z',
    },
    {
      save: { overheating: 'id' },
      tell: 'The keeper reports sabotage, with the temperatures as evidence. The report joins the incident.',
    },
  );
  s.send(reporter, 'POST /sabotage/{overheating}/corroborations', {}, { expect: 'OwnReport' });
  s.send(
    reporter,
    'POST /sabotage',
    { facility: '{meridian}', statement: 'Them.', evidence: [] },
    { expect: 'NotAFacility' },
  );
  raceBegins(s);
  callForHelp(s);
  raceIsWon(s);
  s.on('2147-08-12T17:35:00Z');
  for (const [i, witness] of witnesses.slice(0, 3).entries()) {
    s.pass(0.25);
    s.send(
      witness,
      'POST /sabotage/{overheating}/corroborations',
      i === 0 ? { statement: 'I saw a light in the cabinet room after midnight.' } : {},
    );
  }
  s.send(witnesses[3], 'POST /sabotage/{overheating}/corroborations', {}, { expect: 'SabotageConfirmedAlready' });
  s.send('iva', 'GET /sabotage/{overheating}', undefined, {
    answer: { state: 'confirmed', corroborations: 3 },
    tell: 'Three others corroborate it: the sabotage is confirmed.',
  });
  const batch = ourLot(s, 'food-scraps', 'bioreactor-three');
  s.send(reporter, `POST /lots/{${batch.name}}/write-offs`, { cause: 'lost', reason: 'Overheated in the sabotage' });
  batch.amount = 0;
  reactorIncidentCloses(s);
  s.on('2147-08-15T09:00:00Z');
  resolve(s, {
    name: 'locks',
    title: 'Better locks for every facility',
    prose: 'A pair of bolt cutters cost us a whole batch. Fit steel cabinets and proper locks everywhere.',
    proposer: reporter,
    voters: ELECTORATE.slice(0, 72),
  });
}

/** Called in the evening, over in the morning: those who come decide, and what they decide ends by itself unless all agree to it later. */
export function summit(s: Script): void {
  s.on('2147-09-09T16:00:00Z');
  const canopy = s.lot(
    KEEPERS[2] as string,
    'biosilk',
    '312',
    'KGM',
    'community',
    'biolooms',
    placeOf('biolooms'),
    'Spun in the Biolooms for the Carnival',
  );
  keep(canopy);
  s.send('zara', `GET /lots/{${canopy.name}}`, undefined, { save: { canopy: 'key' } });
  s.on('2147-09-10T09:00:00Z');
  s.passOn(canopy, 'carnival-ground', actsFor, 'custody', placeOf('carnival-ground'));
  s.tell('10 September. The great canopy of biosilk goes up over the carnival ground.');

  s.on('2147-09-11T21:00:00Z');
  const everything = adopt('blockade', {
    kind: 'untouchable',
    id: 'everything',
    materials: 'all',
    parties: 'all-external',
    exceptions: ['{tidal-carriers}'],
  }) as object;
  s.send(
    'zara',
    'POST /proposals',
    {
      title: 'Carnival blockade',
      prose:
        'No material of any kind goes to outsiders until the Carnival is over and we have checked our stock. Tidal Carriers, who ship for us, are exempt.',
      measure: { ...everything, until: '2148-01-31T00:00:00Z' },
    },
    { save: { blockade: 'id' } },
  );
  s.send('zara', 'POST /proposals/{blockade}/submission');
  s.send('oren', 'POST /proposals/{blockade}/admission', { textRevision: 1 });
  s.send(
    'iva',
    'POST /sessions',
    {
      kind: 'emergency',
      title: 'The barges',
      place: 'Hall of the Biolooms',
      proposals: ['{blockade}'],
      beginsAt: '2147-09-12T02:00:00Z',
    },
    { expect: 'NoticeTooShort' },
  );
  s.send(
    'iva',
    'POST /sessions',
    {
      kind: 'emergency',
      title: 'The barges',
      place: 'Hall of the Biolooms',
      proposals: ['{blockade}'],
      beginsAt: '2147-09-12T04:00:00Z',
      reasons: 'Meridian has anchored eleven empty barges off the river mouth.',
    },
    {
      save: { summit: 'id' },
      tell: '11 September, at night. Eleven empty barges are anchored off the river mouth. Iva calls an emergency meeting for four in the morning.',
    },
  );

  s.on('2147-09-12T04:00:00Z');
  s.send('iva', 'POST /sessions/{summit}/opening');
  const early = ELECTORATE.slice(0, 30);
  const late = ELECTORATE.slice(30, 88);
  for (const person of early) s.send(person, 'PUT /sessions/{summit}/presence', {});
  s.send('iva', 'POST /sessions/{summit}/votes', { proposal: '{blockade}' });
  s.pass(0.25);
  s.send(undefined, 'GET /proposals/{blockade}', undefined, {
    answer: { state: 'deliberation' },
    tell: 'Thirty are there by four. The charter asks for half the community: it is too early to decide.',
  });
  for (const person of late) s.send(person, 'PUT /sessions/{summit}/presence', {});
  s.on('2147-09-12T05:00:00Z');
  s.send('iva', 'POST /sessions/{summit}/votes', { proposal: '{blockade}' });
  s.pass(0.1);
  s.send(ELECTORATE[100], 'PUT /proposals/{blockade}/ballot', { choice: 'no' }, { expect: 'NotOnRoll' });
  const cast = vote(s, 'blockade', [...early, ...late], { yes: 80, no: 14 }, 0.05);
  s.on('2147-09-12T06:00:00Z');
  const final = count(cast);
  s.send(undefined, 'GET /proposals/{blockade}', undefined, {
    answer: {
      state: 'enacted',
      outcome: 'passed',
      decisionClass: 'emergency',
      rollSize: early.length + late.length,
      counts: final,
    },
    tell: `12 September, six in the morning: ${final.yes} yes, ${final.no} no, of the ${early.length + late.length} who came. The blockade stands, for thirty days.`,
  });
  s.send('iva', 'POST /sessions/{summit}/close');
  s.pass(1);
  s.passOn(canopy, 'mycelial-network', actsFor, 'custody', 'Mycelial Network, node 7');
  s.tell('Kaito takes the canopy down into the mycelial network before anybody can ask for it.');
}

/** What some decided in a night is put to all. */
export function ratification(s: Script): void {
  s.on('2147-09-22T08:00:00Z');
  propose(s, {
    name: 'ratification',
    title: 'Keep the blockade until we have checked our stock',
    prose: 'Eighty-eight of us decided this overnight. Now everybody gets a say.',
    measure: { kind: 'ratify-emergency', decision: '{blockade}' },
    proposer: 'oren',
    admittedBy: 'iva',
    opensAt: '2147-09-22T14:00:00Z',
    closesAt: '2147-09-29T14:00:00Z',
  });
  s.on('2147-09-22T15:00:00Z');
  vote(s, 'ratification', ELECTORATE.slice(20, 90), { yes: 78, no: 14 }, 6);
  s.on('2147-09-29T14:00:00Z');
  s.send(undefined, 'GET /proposals/{ratification}', undefined, {
    answer: { state: 'enacted', decisionClass: 'ordinary' },
  });
  s.send(undefined, 'GET /protocols/blockade', undefined, {
    answer: { until: '2148-01-31T00:00:00.000Z' },
    tell: 'The emergency decision would expire on 12 October. An ordinary vote, open to everybody, keeps it in force.',
  });
}

/** Siphon attempts on each day of the Carnival. */
export const CARNIVAL_ATTEMPTS = [8, 14, 21, 23, 17, 10, 5];

export function carnival(s: Script): void {
  let attempts = 0;
  for (const [n, today] of CARNIVAL_ATTEMPTS.entries()) {
    const day = 14 + n;
    s.on(`2147-09-${day}T10:00:00Z`);
    carnivalMorning(s, day);
    if (day === 14) ivaGoesLive(s);
    for (let i = 0; i < today; i++) {
      if (i % 4 === 0) s.pass(1);
      const raider = s.die.pick(RAIDERS);
      const lot = s.die.pick(s.lots.filter(isFree));
      s.send(
        raider.agent,
        'POST /requests',
        {
          party: `{${raider.name}}`,
          lot: `{${lot.name}}`,
          purpose: s.die.pick(['Urgent order', 'Health inspection', 'Product recall', 'Debt collection']),
        },
        {
          for: `{${raider.name}}`,
          expect: 'DeniedByProtocol',
          ...(attempts === 70 ? { save: { 'carnival-refusal': 'details.attempt' } } : {}),
        },
      );
      attempts += 1;
    }
    if (day === 17) carried(s);
    s.on(`2147-09-${day}T19:00:00Z`);
    ivaReports(s, day);
  }
  s.send('zara', 'GET /lots/{canopy}', undefined, {
    answer: { custodian: '{mycelial-network}', owner: '{community}' },
  });
  s.tell(
    `The Post-Consumer Carnival: seven days, ${attempts} requests from four outsiders, all refused and recorded. The canopy is where Kaito put it.`,
  );
}

/** Tidal Carriers are free of the blockade, but not of Waste Sovereignty. */
function carried(s: Script): void {
  const glass = keep(ourLot(s, 'glass-cullet'));
  const silk = keep(ourLot(s, 'biosilk'));
  s.passOn(glass, 'tidal-carriers', actsFor, 'custody', 'On the water');
  s.pass(2);
  s.passOn(glass, 'biovivarium', actsFor, 'custody', placeOf('biovivarium'));
  s.send(
    actsFor(silk.custodian),
    `POST /lots/{${silk.name}}/offers`,
    { to: '{tidal-carriers}', passes: 'custody' },
    { expect: 'DeniedByProtocol' },
  );
}

/** Two rewrite the same protocol at once: one is enacted, the other is written anew and passes in a vote of its own. */
function secondThoughts(s: Script): void {
  const untouchable = (materials: readonly string[], exceptions: readonly string[] = []) =>
    adopt('waste-sovereignty', {
      kind: 'untouchable',
      id: 'living-materials',
      materials,
      parties: 'all-external',
      exceptions,
    });
  const times = { opensAt: '2147-10-29T08:00:00Z', closesAt: '2147-11-05T08:00:00Z' };
  const wider = [...LIVING, 'glass-cullet'];
  s.on('2147-10-28T08:00:00Z');
  propose(s, {
    name: 'glass-too',
    title: 'Waste Sovereignty, with glass',
    prose: 'We need our glass for the dykes and greenhouses. Keep it here, like our living materials.',
    measure: untouchable(wider),
    proposer: 'oren',
    admittedBy: 'iva',
    ...times,
  });
  propose(s, {
    name: 'carriers',
    title: 'Waste Sovereignty, with an exception for carriers',
    prose: 'Let Tidal Carriers ship our living materials for us.',
    measure: untouchable(LIVING, ['{tidal-carriers}']),
    proposer: 'kaito',
    admittedBy: 'oren',
    ...times,
  });
  s.on('2147-10-29T09:00:00Z');
  for (const name of ['glass-too', 'carriers']) vote(s, name, ELECTORATE.slice(0, 60), { yes: 75, no: 15 }, 6);
  s.on('2147-11-05T08:00:00Z');
  s.send('iva', 'GET /proposals/{glass-too}', undefined, { answer: { state: 'enacted' } });
  s.send('iva', 'GET /proposals/{carriers}', undefined, {
    answer: { state: 'needs-rebase', touched: 'protocol waste-sovereignty' },
    tell: 'November. Two changes to Waste Sovereignty pass on the same day. One takes effect. The other would silently undo it, so it needs a new text.',
  });
  s.send('kaito', 'GET /protocols/waste-sovereignty', undefined, { save: { charter: 'charterRevision' } });
  s.send('kaito', 'POST /proposals/{carriers}/rebase', {
    title: 'Waste Sovereignty',
    prose:
      'No outsider may own or hold our bioplastic, biosilk, mycelium board or glass. Tidal Carriers are exempt, so that they can ship for us.',
    measure: untouchable(wider, ['{tidal-carriers}']),
    writtenAgainst: '{charter}',
  });
  s.send('oren', 'POST /proposals/{carriers}/freeze', {
    textRevision: 2,
    opensAt: '2147-11-06T08:00:00Z',
    closesAt: '2147-11-12T08:00:00Z',
  });
  s.on('2147-11-06T09:00:00Z');
  const again = vote(s, 'carriers', ELECTORATE.slice(0, 60), { yes: 70, no: 20 }, 6);
  s.on('2147-11-12T08:00:00Z');
  s.send('iva', 'GET /proposals/{carriers}', undefined, {
    answer: { state: 'enacted', round: 2, counts: count(again) },
    tell: 'Kaito rewrites his to include glass, and it passes a second vote.',
  });
}

function lifting(s: Script): void {
  s.on('2147-10-16T08:00:00Z');
  propose(s, {
    name: 'lifting',
    title: 'Lift the blockade',
    prose: 'The Carnival is over, the barges have gone, and all our stock is accounted for.',
    measure: { kind: 'repeal-protocol', protocol: 'blockade' },
    proposer: 'oren',
    admittedBy: 'zara',
    opensAt: '2147-10-17T08:00:00Z',
    closesAt: '2147-10-24T08:00:00Z',
  });
  s.on('2147-10-17T09:00:00Z');
  vote(s, 'lifting', ELECTORATE.slice(0, 70), { yes: 80, no: 10 }, 12);
  s.on('2147-10-24T08:00:00Z');
  s.send('iva', 'GET /proposals/{lifting}', undefined, {
    answer: { state: 'enacted', decisionClass: 'ordinary' },
    tell: 'October. The barges have gone, and the blockade is repealed.',
  });
}

/** Rules for quieter times. */
function december(s: Script): void {
  const times = { opensAt: '2147-12-02T08:00:00Z', closesAt: '2147-12-09T08:00:00Z' };
  s.on('2147-12-01T08:00:00Z');
  propose(s, {
    name: 'slower',
    title: 'A full day to read each proposal',
    prose: 'Six hours is too short to read a proposal before the vote opens. Make it a day.',
    measure: { kind: 'change-rules', rules: { reading: { days: 1 } } },
    proposer: 'iva',
    admittedBy: 'zara',
    ...times,
  });
  propose(s, {
    name: 'thanks',
    title: 'Thanks to the mycelial network',
    prose: 'We thank Kaito and everybody at the mycelial network for keeping the canopy safe.',
    measure: { kind: 'resolution' },
    proposer: 'oren',
    admittedBy: 'zara',
    ...times,
  });
  proposeShares(s, times);
  s.on('2147-12-02T09:00:00Z');
  voteOnShares(s);
  vote(s, 'slower', ELECTORATE.slice(0, 80), { yes: 85, no: 10 }, 5);
  vote(s, 'thanks', ELECTORATE.slice(0, 50), { yes: 90, no: 2 }, 5);
  s.on('2147-12-09T08:00:00Z');
  s.send('iva', 'GET /proposals/{slower}', undefined, {
    answer: { state: 'enacted', decisionClass: 'charter' },
    tell: 'December. A two-thirds majority extends the reading time to a day.',
  });
  s.send(undefined, 'GET /community', undefined, { answer: { rules: { reading: { days: 1 } } } });
  closeCall(s);
  s.send(undefined, 'GET /proposals/{thanks}', undefined, { answer: { state: 'enacted' } });
}

/** A protocol for the days of frost: nobody has to end it. */
function frost(s: Script): void {
  s.on('2147-11-13T08:00:00Z');
  propose(s, {
    name: 'frost',
    title: 'Keep our timber for the frost',
    prose: 'We may need our timber for heating. None of it goes to outsiders until 15 December.',
    proposer: 'kaito',
    admittedBy: 'iva',
    measure: {
      ...(adopt('frost-days', {
        kind: 'untouchable',
        id: 'warmth',
        materials: ['timber'],
        parties: 'all-external',
        exceptions: [],
      }) as object),
      until: '2147-12-15T00:00:00Z',
    },
    opensAt: '2147-11-13T15:00:00Z',
    closesAt: '2147-11-14T16:00:00Z',
  });
  s.on('2147-11-13T15:30:00Z');
  vote(s, 'frost', ELECTORATE.slice(0, 60), { yes: 85, no: 5 }, 1);
  s.on('2147-11-14T16:00:00Z');
  s.send(undefined, 'GET /protocols/frost-days', undefined, {
    answer: { until: '2147-12-15T00:00:00.000Z' },
    tell: 'Timber stays here during the frost. The protocol ends by itself after a month.',
  });
}

/** A vote that is turned in its last hours goes on, and those who were asleep answer. */
function closeCall(s: Script): void {
  s.on('2147-12-10T08:00:00Z');
  propose(s, {
    name: 'lanterns',
    title: 'Lanterns on the dykes',
    prose: 'Put a lantern on every dyke, paid for by the community.',
    measure: { kind: 'resolution' },
    proposer: 'kaito',
    admittedBy: 'iva',
    opensAt: '2147-12-11T20:00:00Z',
    closesAt: '2147-12-12T20:00:00Z',
  });
  s.on('2147-12-11T20:30:00Z');
  const against = ELECTORATE.slice(0, 26);
  const supporters = ELECTORATE.slice(26, 48);
  const late = ELECTORATE.slice(48, 56);
  for (const voter of against) ballot(s, 'lanterns', voter, 'no');
  for (const voter of supporters) ballot(s, 'lanterns', voter, 'yes');
  s.on('2147-12-12T19:30:00Z');
  for (const voter of late.slice(0, 5)) ballot(s, 'lanterns', voter, 'yes');
  s.on('2147-12-12T20:00:00Z');
  s.send('iva', 'GET /proposals/{lanterns}', undefined, {
    answer: {
      state: 'voting',
      extended: 'LateSwing',
      counts: { yes: 27, no: 26, abstain: 0 },
      closesAt: '2147-12-12T22:24:00.000Z',
    },
    tell: 'Lanterns on the dykes: five voters swing the result in the last half hour, so the vote is extended.',
  });
  for (const voter of late.slice(5)) ballot(s, 'lanterns', voter, 'no');
  s.on('2147-12-12T22:24:00Z');
  s.send('iva', 'GET /proposals/{lanterns}', undefined, {
    answer: { state: 'failed', outcome: 'NotApproved', certificate: { extended: 'LateSwing', yes: 27, no: 29 } },
    tell: 'Three more members vote no, and it fails by 27 to 29.',
  });
}

export function yearsEnd(s: Script): void {
  planYard(s);
  lifting(s);
  secondThoughts(s);
  frost(s);
  december(s);
  const copper = twoSignatures(s);
  timeToObject(s);
  flood(s, copper);
  s.send(undefined, 'GET /protocols/frost-days', undefined, {
    expect: 'NotFound',
    tell: 'The frost is over, and so is its protocol.',
  });
  secondLooks(s);
  s.on('2147-12-31T17:00:00Z');
  s.tell('Iva closes the chronicle of 2147: all of it can be looked up, as of any day.');
}
