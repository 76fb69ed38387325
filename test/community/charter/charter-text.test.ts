// The charter's text is changed by a vote, which never overwrites another.
import { describe, expect, test } from '@jest/globals';
import { charter, FOUNDING_RULES, isInForce, type CharterEvent } from '#community';
import { enactMeasureDecider } from '#governance/enactment/enact-measure.ts';
import { decisionClassOf } from '#governance/proposal-state/measure.ts';
import { proposalFold } from '#governance/proposal-state/proposal.ts';
import { proposalDecider } from '#governance/proposals/proposal.decider.ts';
import { folded, given } from '../../support/given.ts';
import { drafted, ILMARI, inForce, living, member, P, passed, text } from '../../governance/village.ts';

const OLD = isInForce(living) ? living.charterText : '';
const NEW = 'What we reclaim is ours.\nWe share it.';
const measure = { kind: 'change-charter-text', replaces: OLD, text: NEW } as const;
const changed = (proposal: string, charterText: string, charterRevision = 2): CharterEvent => ({
  type: 'CharterTextChanged',
  data: { proposal, charterText, charterRevision },
});

describe('a draft of a new text', () => {
  const context = { charter: folded(charter, ...inForce, changed('earlier', NEW)), membership: member };
  const drafting = (replaces: string, proposed: string) =>
    given(proposalDecider, [], context).when(
      'DraftProposal',
      { ...text, measure: { ...measure, replaces, text: proposed } },
      { actor: ILMARI },
    );

  test('needs the majority for a change of the charter', () => {
    expect(decisionClassOf(measure)).toBe('charter');
  });

  test('is refused if only its line endings or the space around it differ', () => {
    drafting(NEW, ` ${NEW.replace('\n', '\r\n')}\r\n`).thenRefused('CharterTextUnchanged');
  });

  test('is refused if voters would see it compared with an outdated text', () => {
    drafting(OLD, 'Something else.').thenRefused('CharterTextOutdated');
  });
});

describe('a new text that has passed', () => {
  const proposal = folded(proposalFold, drafted(ILMARI, 1, { ...text, measure }), ...passed.slice(1));
  const enacting = (...since: CharterEvent[]) =>
    given(enactMeasureDecider, [...inForce, ...since], { proposal }).when('EnactMeasure', { proposal: P });
  const overtaken = { proposal: P, touched: 'text', frozenAt: 1, movedTo: 2 } as const;

  test('replaces the old one, even if the settings have changed meanwhile', () => {
    const rules = { ...FOUNDING_RULES, sponsors: 3 };
    enacting({ type: 'RulesChanged', data: { proposal: 'other', rules, charterRevision: 2 } }).then(changed(P, NEW, 3));
  });

  test('must be rewritten if another vote changed the text first', () => {
    enacting(changed('other', 'Something else.')).then({
      type: 'EnactmentRefused',
      data: { ...overtaken, reason: 'NeedsRebase' },
    });
  });

  test('is superseded if another vote adopted the same words', () => {
    enacting(changed('other', NEW)).then({
      type: 'EnactmentRefused',
      data: { ...overtaken, reason: 'Superseded', by: 'other' },
    });
  });
});
