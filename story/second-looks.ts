// The last weeks of December: a narrow vote that is amended, disputed, vetoed and carried all the same; a keeper recalled by secret ballot; and a sealed vote,
// which nobody can buy.
import { ARBITER, AUDITOR, FOUNDERS, KEEPERS, MEMBERS } from './cast.ts';
import type { Script } from './script.ts';
import { ballot, ELECTORATE, propose, vote } from './voting.ts';

const nameOf = (n: number): string => MEMBERS[n]?.name as string;
const BOATMAN = nameOf(20);
const EELWIFE = nameOf(45);
const LOSER = nameOf(50);
const GUARDIANS = [nameOf(12), nameOf(13)];
/** Who had the watch on the night on which the copper stood in the water. */
const SLEEPER = KEEPERS[9] as string;

/** From then on there is time to object to what was decided; the rule itself waits for as long. */
export function timeToObject(s: Script): void {
  s.on('2147-12-15T10:30:00Z');
  propose(s, {
    name: 'second-look',
    title: 'Allow disputes and vetoes after a vote',
    prose:
      'After a vote passes, members have a day to dispute it. Then two guardians have a day to veto it. Two thirds of us can override a veto.',
    proposer: 'iva',
    admittedBy: 'oren',
    measure: {
      kind: 'change-rules',
      rules: {
        contest: { ordinary: { days: 1 } },
        disputes: { arbiters: 1, ruling: { hours: 12 } },
        timelock: { ordinary: { days: 1 } },
        veto: {
          guardians: 2,
          grounds: ['irreversible-harm', 'unlawful'],
          window: { days: 1 },
          override: { quorum: { n: 1, d: 2 }, threshold: { n: 2, d: 3, strict: false }, floor: { n: 0, d: 1 } },
        },
      },
    },
    opensAt: '2147-12-16T10:30:00Z',
    closesAt: '2147-12-17T10:30:00Z',
  });
  s.on('2147-12-16T11:00:00Z');
  vote(s, 'second-look', ELECTORATE.slice(0, 80), { yes: 88, no: 8 }, 1);
}

function objecting(s: Script): void {
  s.on('2147-12-19T10:30:00Z');
  s.send(undefined, 'GET /proposals/{second-look}', undefined, {
    answer: { state: 'enacted' },
    tell: '19 December. From now on there is a day to dispute what passed, and another for the guardians.',
  });
}

const CHANNEL = { title: 'Dredge the channel', measure: { kind: 'resolution' } } as const;

/** Amended by an eel fisher, and carried by six votes. */
function channel(s: Script): void {
  s.on('2147-12-19T13:00:00Z');
  s.send(
    BOATMAN,
    'POST /proposals',
    { ...CHANNEL, prose: 'No boat can get in at low tide. Dredge the channel from the river mouth to the quay.' },
    { save: { channel: 'id' } },
  );
  s.send(BOATMAN, 'POST /proposals/{channel}/submission');
  s.send('kaito', 'POST /proposals/{channel}/admission', { textRevision: 1 });
  s.send(
    BOATMAN,
    'POST /proposals/{channel}/amendments',
    { ...CHANNEL, prose: 'Deeper.', against: 1 },
    { expect: 'OwnProposal' },
  );
  s.send(
    EELWIFE,
    'POST /proposals/{channel}/amendments',
    {
      ...CHANNEL,
      prose: 'No boat can get in at low tide. Dredge the channel between the breakwaters, but not during the eel run.',
      against: 1,
    },
    { save: { eels: 'id' } },
  );
  s.send(BOATMAN, 'POST /proposals/{channel}/amendments/{eels}/acceptance');
  s.tell('A boatman wants the channel dredged. An eel fisher suggests a change, and he accepts it.');
  s.send('kaito', 'POST /proposals/{channel}/freeze', {
    textRevision: 2,
    opensAt: '2147-12-20T14:00:00Z',
    closesAt: '2147-12-21T14:00:00Z',
  });
  s.on('2147-12-20T15:00:00Z');
  for (const [n, voter] of ELECTORATE.slice(0, 70).entries()) ballot(s, 'channel', voter, n % 36 < 19 ? 'yes' : 'no');
  s.on('2147-12-21T14:00:00Z');
  s.send(undefined, 'GET /proposals/{channel}', undefined, {
    answer: { state: 'contestable', textRevision: 2, certificate: { yes: 38, no: 32 } },
    tell: '21 December: 38 yes, 32 no.',
  });
}

/** Who lost has it counted once more. */
function recounted(s: Script): void {
  s.on('2147-12-21T16:00:00Z');
  const claim = {
    irregularity: 'miscount',
    affected: 2,
    remedy: 'recount',
    reasons: 'It passed by only six votes, and the count was over before I had my boots off.',
  };
  s.send('latecomer', 'POST /proposals/{channel}/disputes', claim, {
    save: { 'six-votes': 'id' },
    tell: 'The losers want a recount. A judge is drawn at random.',
  });
  s.send(
    LOSER,
    'POST /proposals/{channel}/disputes',
    { ...claim, remedy: 'annul', affected: 1 },
    { expect: 'CouldNotChangeOutcome' },
  );
  s.send(LOSER, 'POST /proposals/{channel}/disputes', claim, {
    tell: 'A second member says the same, and both are heard together.',
  });
  s.pass(4);
  s.send(ARBITER, 'POST /proposals/{channel}/disputes/{six-votes}/opinions', {
    finding: 'upheld',
    reasons: 'A recount costs nothing.',
  });
  s.pass(0.1);
  s.send(LOSER, 'GET /proposals/{channel}/disputes/{six-votes}', undefined, {
    answer: { state: 'upheld', recount: { agrees: true, recounted: { yes: 38, no: 32 } } },
    tell: 'Recounted from the record, it is 38 to 32 again. Now they believe it.',
  });
}

/** Two guardians stop it; the roll that voted on it decides. */
function vetoed(s: Script): void {
  s.on('2147-12-22T20:00:00Z');
  const veto = {
    ground: 'irreversible-harm',
    reasons: 'The eelgrass between the breakwaters took eleven years to grow back.',
  };
  s.send(BOATMAN, 'POST /proposals/{channel}/veto', veto, { expect: 'GuardianRequired' });
  s.send(GUARDIANS[0], 'POST /proposals/{channel}/veto', veto);
  s.send(GUARDIANS[0], 'POST /proposals/{channel}/veto', veto, { expect: 'VetoedAlready' });
  s.send(GUARDIANS[1], 'POST /proposals/{channel}/veto', veto, {
    tell: '22 December. Two guardians veto it, to protect the eelgrass. The voters can override them.',
  });
  s.send(undefined, 'GET /proposals/{channel}', undefined, { answer: { state: 'override-voting' } });
  s.on('2147-12-23T02:00:00Z');
  s.tell('That night, a boat carrying a sick child runs aground and waits five hours for the tide.');
  for (const [n, voter] of ELECTORATE.slice(0, 70).entries()) ballot(s, 'channel', voter, n % 4 === 3 ? 'no' : 'yes');
  s.on('2147-12-23T20:00:00Z');
  s.send(undefined, 'GET /proposals/{channel}', undefined, {
    answer: { state: 'contestable', certificate: { override: true, yes: 53, no: 17 } },
    tell: '23 December: 53 to 17. The override needed two thirds, and got three quarters.',
  });
  s.on('2147-12-25T20:00:00Z');
  s.send(undefined, 'GET /proposals/{channel}', undefined, {
    answer: { state: 'enacted' },
    tell: 'On the evening of the 25th it is decided for good. The child is well.',
  });
}

/** A vote on a person: who voted is seen, and what they said is not. */
function recalled(s: Script): void {
  s.on('2147-12-25T21:00:00Z');
  propose(s, {
    name: 'watch',
    title: 'Recall the keeper who slept through the flood',
    prose: 'On 16 December our copper was under water, and the keeper on watch was asleep.',
    proposer: EELWIFE,
    admittedBy: 'zara',
    measure: { kind: 'recall-role', person: `{${SLEEPER}}`, role: 'keeper' },
    opensAt: '2147-12-26T21:00:00Z',
    closesAt: '2147-12-27T21:00:00Z',
  });
  s.send(
    SLEEPER,
    'POST /proposals/{watch}/comments',
    { text: 'I had been up for thirty hours, filling sandbags. I fell asleep on the last one.' },
    {
      tell: 'The keeper who slept through the flood is to be recalled. He had filled sandbags for thirty hours, he says, and fell asleep on the last one.',
    },
  );
  s.on('2147-12-26T22:00:00Z');
  for (const [n, voter] of ELECTORATE.slice(4, 64).entries()) ballot(s, 'watch', voter, n % 5 < 3 ? 'no' : 'yes');
  s.send('zara', 'GET /proposals/{watch}', undefined, {
    answer: { state: 'voting', privacy: 'secret', counts: { cast: 60 } },
  });
  s.send('zara', 'GET /proposals/{watch}/outlook', undefined, { expect: 'CountsNotTold' });
  s.on('2147-12-27T21:00:00Z');
  s.send('zara', 'GET /proposals/{watch}', undefined, {
    answer: { state: 'failed', certificate: { yes: 24, no: 36 } },
    tell: 'The ballot is secret, as in every vote about a person: 24 to 36. He stays, and from now on two keepers share the watch.',
  });
}

/** X25519 keys of three trustees, made for this vote and for nothing else; the third one is lost. */
const TRUSTEES = [
  {
    name: FOUNDERS[2]?.name as string,
    privateKey: 'AQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQE',
    key: 'pOCSkrZRwni5dyxWn1-puxPZBrRqtoyd-dwrRAn4ogk',
  },
  {
    name: AUDITOR,
    privateKey: 'AgICAgICAgICAgICAgICAgICAgICAgICAgICAgICAgI',
    key: 'zo060cy2M-x7cMF4FKXHbs0CloUFDTRHRboFhw5YfVk',
  },
  { name: nameOf(18), privateKey: '', key: 'Xf7dO2vUf2-ijuFdlp1bsOpTd01Ii9r53xxuASSz7yI' },
] as const;

/** Meridian pays for votes again. Nobody can show what they said, so nobody is paid. */
function sealed(s: Script): void {
  s.on('2147-12-27T22:00:00Z');
  s.send(
    'oren',
    'POST /proposals',
    {
      title: 'No lease for Meridian',
      prose: 'Meridian wants to lease the north quay for ninety-nine years. We should say no.',
      measure: { kind: 'resolution' },
      privacy: 'sealed',
    },
    { save: { lease: 'id' } },
  );
  s.send('oren', 'POST /proposals/{lease}/submission');
  s.send('zara', 'POST /proposals/{lease}/admission', { textRevision: 1 });
  for (const { name, key } of TRUSTEES) s.send(name, 'POST /proposals/{lease}/trustee-keys', { key });
  s.send(
    'zara',
    'POST /proposals/{lease}/freeze',
    {
      textRevision: 1,
      opensAt: '2147-12-28T22:00:00Z',
      closesAt: '2147-12-29T22:00:00Z',
      trusteeKeys: TRUSTEES.map(({ key }) => key),
      threshold: 2,
    },
    {
      tell: 'Meridian wants the north quay, and its canvassers pay by the vote again. So the ballots are sealed: until the close nobody can read one, and three trustees have the keys.',
    },
  );
  s.on('2147-12-28T23:00:00Z');
  s.send(ELECTORATE[30], 'PUT /proposals/{lease}/ballot', { choice: 'yes' }, { expect: 'NotSealed' });
  for (const [n, voter] of ELECTORATE.slice(0, 56).entries())
    s.send(voter, 'PUT /proposals/{lease}/ballot', { choice: n % 8 === 5 ? 'no' : 'yes' }, { sealed: true });
  s.send('zara', 'GET /proposals/{lease}', undefined, { answer: { state: 'voting', counts: { cast: 56 } } });
  s.on('2147-12-29T22:00:00Z');
  s.send(undefined, 'GET /proposals/{lease}', undefined, { answer: { state: 'unsealing', certificate: null } });
  const [first, second] = TRUSTEES;
  s.send(first.name, 'POST /proposals/{lease}/trustee-keys/release', { privateKey: first.privateKey });
  s.pass(2);
  s.send(second.name, 'POST /proposals/{lease}/trustee-keys/release', { privateKey: second.privateKey });
  s.pass(0.1);
  s.send(undefined, 'GET /proposals/{lease}', undefined, {
    answer: { state: 'contestable', certificate: { yes: 49, no: 7 } },
    tell: 'One trustee has dropped her key into the river. Two of three are enough: 49 to 7, and the canvassers have paid for nothing.',
  });
}

export function secondLooks(s: Script): void {
  objecting(s);
  channel(s);
  recounted(s);
  vetoed(s);
  recalled(s);
  sealed(s);
}
