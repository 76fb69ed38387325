// Three questions about the past, asked once the year has been played. Each has a long answer, and a short one for the scenes.
import { BLOCKADE_ENACTED_AT, dayOf, LOSING_AT, read, SOVEREIGNTY_ENACTED_AT } from './scenes.ts';
import { Script } from './script.ts';

const QUESTION_WIDTH = 38;

/** Shows a path with its names in braces, instead of their ids. */
const requestOf = (path: string): string => `GET ${path.replaceAll('{', '{{')}`;

function answerBriefly(s: Script, question: string, answer: string, path: string): void {
  s.scene(`   ${question.padEnd(QUESTION_WIDTH)} ${answer}\n      ${requestOf(path)}`);
}

function answerInFull(s: Script, question: string, answer: readonly string[], path: string): void {
  s.tell([`\n${question}`, requestOf(path), ...answer].join('\n   '));
}

function whoHeldTheCanopy(s: Script): void {
  const at = '2147-09-11T12:00:00Z';
  const path = `/lots/{canopy}?asOf=${at}`;
  read(s, path, {
    answer: { custodian: '{carnival-ground}' },
    save: { location: 'location', amount: 'amount', unit: 'unit', material: 'material' },
  });
  read(s, '/lots/{canopy}', { answer: { custodian: '{mycelial-network}' } });
  read(s, '/parties/{carnival-ground}', { save: { 'holder-then': 'name' } });
  read(s, '/parties/{mycelial-network}', { save: { 'holder-now': 'name' } });
  answerBriefly(s, `Who held the canopy on ${dayOf(at)}?`, '{holder-then}. Today: the {holder-now}.', path);
  answerInFull(
    s,
    '1. Who held the great canopy the day before the blockade?',
    ['{holder-then}, at "{location}": {amount} {unit} of {material}. Today it is with the {holder-now}.'],
    path,
  );
}

function whichProtocolRefused(s: Script): void {
  const at = '2147-09-18T12:00:00.000Z';
  const path = '/refused-requests/{carnival-refusal}';
  const protocols = [
    { protocol: 'waste-sovereignty', enactedAt: SOVEREIGNTY_ENACTED_AT },
    { protocol: 'blockade', enactedAt: BLOCKADE_ENACTED_AT },
  ];
  read(s, path, {
    answer: { at, party: '{meridian}', clauses: protocols.map(({ protocol }) => ({ protocol })) },
    save: { revision: 'charterRevision', 'words-0': 'clauses.0.words', 'words-1': 'clauses.1.words' },
  });
  read(s, '/parties/{meridian}', { save: { refused: 'name' } });
  for (const [i, { protocol, enactedAt }] of protocols.entries())
    read(s, `/protocols/${protocol}?asOf=${at}`, { answer: { enactedAt }, save: { [`title-${i}`]: 'title' } });
  answerBriefly(s, `What refused Meridian on ${dayOf(at)}?`, '"{title-0}" and "{title-1}".', path);
  answerInFull(
    s,
    '2. Which protocol refused this?',
    [
      `A request of {refused} on ${at.slice(0, 10)}, judged under revision {revision} of the charter, by these clauses:`,
      ...protocols.map(
        ({ enactedAt }, i) => `· {words-${i}} In force since ${enactedAt.slice(0, 16).replace('T', ' ')}.`,
      ),
    ],
    path,
  );
}

const saveCounts = (when: string) =>
  Object.fromEntries(['yes', 'no', 'abstain'].map((choice) => [`${choice}-${when}`, `counts.${choice}`]));

function howTheVoteStood(s: Script): void {
  const path = `/proposals/{sovereignty}?asOf=${LOSING_AT}`;
  read(s, path, { save: { ...saveCounts('then'), roll: 'rollSize' } });
  read(s, `/proposals/{sovereignty}/outlook?asOf=${LOSING_AT}`, {
    answer: { outcome: 'NotApproved' },
    save: { 'outcome-then': 'outcome' },
  });
  read(s, '/proposals/{sovereignty}', { answer: { outcome: 'passed' }, save: saveCounts('now') });
  answerBriefly(
    s,
    `How did the vote stand on ${dayOf(LOSING_AT)}?`,
    '{yes-then} yes, {no-then} no: it would have failed.',
    path,
  );
  answerInFull(
    s,
    `3. What would the outcome of Waste Sovereignty have been at noon on ${dayOf(LOSING_AT)}, before the accounts were filed?`,
    [
      '{outcome-then}: {yes-then} yes, {no-then} no, {abstain-then} abstain of {roll} on the roll. ' +
        'At the close it passed: {yes-now} yes, {no-now} no, {abstain-now} abstain.',
    ],
    path,
  );
}

export function questions(): string {
  const s = new Script('2148-01-07T00:00:00Z', { timed: false, seed: 0 });
  s.comment('Played after year.jsonl, whose names it uses. Made by story/write.ts');
  s.scene('\nReplay: three questions, answered from the events up to that moment');
  whoHeldTheCanopy(s);
  whichProtocolRefused(s);
  howTheVoteStood(s);
  return s.text();
}
