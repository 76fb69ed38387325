// What the dashboard says is going on: the most pressing first, in at most three sentences.
import { describe, expect, test } from '@jest/globals';
import { after } from '#kernel';
import { toPlainText, type Marked } from '#messages';
import {
  situationInWords,
  type Emergency,
  type OpenVote,
  type Prospect,
  type Situation,
} from '#web/today/situation.ts';
import { NOON } from '../support/given.ts';
import { reader, type Reading } from './reader.ts';

const QUIET: Situation = { votes: [], emergencies: [], sabotage: [], refused: 0 };
const vote = (prospect: Prospect, title = 'Copper stays here', more: Partial<OpenVote> = {}): OpenVote => ({
  proposal: title.toLowerCase().replaceAll(' ', '-'),
  title,
  closesAt: after(NOON, { days: 5 }),
  prospect,
  ...more,
});
const blockade: Emergency = {
  decision: 'd',
  title: 'Blockade',
  to: '/protocols/blockade',
  until: after(NOON, { days: 17, hours: 17 }),
  refused: 147,
};

const said = (situation: Partial<Situation>, as?: Reading): string =>
  situationInWords(reader(as), { ...QUIET, ...situation })
    .map(toPlainText)
    .join(' ');
const marked = (situation: Partial<Situation>): Marked[] =>
  situationInWords(reader(), { ...QUIET, ...situation })
    .flat()
    .filter((part) => typeof part !== 'string');

describe('the situation', () => {
  test('of an empty community says that nothing is up for a vote', () => {
    expect(said({})).toBe('Nothing is up for a vote.');
    expect(said({}, { language: 'de' })).toBe('Gerade wird über nichts abgestimmt.');
  });

  test('of a community being founded shows the founding’s progress', () => {
    expect(said({ forming: { accepted: 1, founders: 3 }, refused: 4 })).toBe(
      'The community is forming: one of three founders has accepted the charter.',
    );
    expect(said({ forming: { accepted: 0, founders: 3 } })).toBe(
      'The community is forming: none of three founders has accepted the charter.',
    );
    expect(said({ forming: { accepted: 2, founders: 3 } })).toBe(
      'The community is forming: two of three founders have accepted the charter.',
    );
  });

  test.each<[Prospect, string]>([
    ['passed', 'The vote on “Copper stays here” is open, and it would pass.'],
    ['NotApproved', 'The vote on “Copper stays here” is open, and it would fail.'],
    ['Tied', 'The vote on “Copper stays here” is open, and it is tied.'],
    ['NoQuorum', 'The vote on “Copper stays here” is open, but too few have voted so far.'],
    ['unknown', 'The vote on “Copper stays here” is open until Friday 26 June.'],
  ])('names the only open vote, and its outcome if it closed now: %s', (prospect, sentence) => {
    expect(said({ votes: [vote(prospect)] })).toBe(sentence);
  });

  test('leaves out a title that is too long for the sentence', () => {
    expect(
      said({
        votes: [vote('passed', 'Whatever anybody brings ashore between the moles belongs to the quay until noon')],
      }),
    ).toBe('One vote is open, and it would pass.');
  });

  test('counts several votes', () => {
    expect(said({ votes: [vote('passed'), vote('NotApproved'), vote('NoQuorum')] })).toBe(
      'Three votes are open. As they stand, one would pass, one would fail and one has too few voters.',
    );
    expect(said({ votes: [vote('passed'), vote('passed')] })).toBe('Two votes are open, and all would pass.');
    const ten = Array.from({ length: 10 }, (_, n) =>
      vote(n < 6 ? 'passed' : n < 9 ? 'NotApproved' : 'unknown', `Vote ${n}`),
    );
    expect(said({ votes: ten })).toBe(
      'Ten votes are open. As they stand, six would pass, three would fail and one has no count until it closes.',
    );
    expect(said({ votes: ten }, { language: 'de' })).toBe(
      'Zehn Abstimmungen laufen. Sechs würden durchkommen, drei würden scheitern und eine verrät vor dem Schluss nichts.',
    );
  });

  test('says which emergency decision ends if its vote fails, and how often outsiders have asked since it began', () => {
    const situation = {
      votes: [vote('passed', 'The blockade stays until all is counted', { ratifies: 'd' })],
      emergencies: [blockade],
      refused: 63,
    };
    expect(said(situation)).toBe(
      'The vote on “The blockade stays until all is counted” is open, and it would pass. If it fails, “Blockade” ends in 17 days. Since it began, outsiders have made 147 siphon attempts.',
    );
  });

  test('begins with an emergency decision that has no ratifying vote', () => {
    expect(said({ votes: [vote('passed')], emergencies: [blockade] })).toMatch(
      /^“Blockade” ends in 17 days unless a vote ratifies it\. The vote on “Copper/,
    );
    expect(said({ emergencies: [{ ...blockade, until: after(NOON, { hours: 30 }) }] })).toMatch(
      /^“Blockade” ends in 30 hours unless/,
    );
  });

  test('mentions sabotage that is waiting for witnesses', () => {
    const sabotage = [{ sabotage: 's', facility: 'Biovivarium', missing: 2 }];
    expect(said({ sabotage })).toBe('Two more witnesses are needed to confirm sabotage at Biovivarium.');
    expect(said({ sabotage: [{ ...sabotage[0], missing: 1 }] as Situation['sabotage'] })).toBe(
      'One more witness is needed to confirm sabotage at Biovivarium.',
    );
    expect(said({ sabotage: [...sabotage, ...sabotage, ...sabotage] })).toBe(
      'Three reports of sabotage need witnesses.',
    );
  });

  test('has three sentences at most', () => {
    const all = {
      votes: [vote('passed')],
      emergencies: [blockade],
      sabotage: [{ sabotage: 's', facility: 'Biovivarium', missing: 2 }],
      refused: 28,
    };
    expect(situationInWords(reader(), { ...QUIET, ...all })).toHaveLength(3);
  });

  test('links each phrase to its subject, and emphasises the figures', () => {
    const situation = {
      votes: [vote('passed'), vote('passed')],
      sabotage: [{ sabotage: 's', facility: 'Biovivarium', missing: 2 }],
      refused: 1,
    };
    expect(marked(situation)).toEqual([
      { text: 'Two votes', to: '/proposals', strong: true },
      { text: 'Two more witnesses', strong: true },
      { text: 'sabotage', to: '/sabotage/s' },
      { text: 'one siphon attempt', to: '/defence', strong: true },
    ]);
  });
});
