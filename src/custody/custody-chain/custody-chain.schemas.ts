// The query and the response of a lot's chain of custody.
import { IsString } from 'class-validator';
import { namesSchema } from '#community/directory/names.service.ts';
import { instant, listOf, objectOf, orNull, text, uuid, withProperties } from '#http';
import { Doc, Optional } from '#validation';
import { SPAN_BEGINNINGS, type Span } from './custody-chain.ts';
import { FINDINGS, RULE_KINDS, type HandoverJudged, type RuleInForce } from './finding.ts';
import { EMPTYINGS, type Emptying } from './stretches.ts';

export class ChainQuery {
  @Doc('Only the spans of this day in the community’s time zone, such as `2147-03-11`. A day can have several.')
  @Optional()
  @IsString()
  readonly on?: string;
}

const RULE = objectOf<RuleInForce>({
  kind: { enum: RULE_KINDS, description: 'What kind of rule it is. Only `because` can have the buyer’s expulsion.' },
  rule: text('The protocol’s code, the barrier’s id, or the id of the proposal that expelled the buyer.'),
  title: text('The title of this version.'),
  proposal: uuid('Id of the proposal, or the guardian’s order, that made this version.'),
  since: orNull(instant(), 'When this version came into force. Null for an expulsion.'),
  until: orNull(instant(), 'When this version ended. Null while it is in force.'),
  isReplaced: { type: 'boolean', description: 'Whether an amendment or a renewal took its place at `until`.' },
});

const HANDOVER = objectOf<HandoverJudged>({
  transfer: uuid('The transfer’s id.'),
  statedAt: instant('When it is said to have happened. If that is before the previous span began, `from` is later.'),
  finding: {
    enum: FINDINGS,
    description:
      '`allowed`: no rule refused it. `breach`: a rule forbade it when it happened. `before-the-rule`: a rule ' +
      'forbade it when it was reported, but not yet when it happened. `not-judged`: it was backdated, and never ' +
      'checked against a rule of that day which had ended or changed since.',
  },
  inForce: listOf(RULE, 'The protocols and barriers that covered the material at `statedAt`.'),
  because: listOf(
    RULE,
    'The rules that it broke, came before, or was never checked against. A rule that came later is in the first version that would have forbidden it. Empty if it was allowed.',
  ),
});

const EMPTYING = objectOf<Emptying>({
  how: { enum: EMPTYINGS, description: '`taken` means stolen, and `counted` that a count found nothing.' },
  into: orNull(uuid(), 'Id of the lot that it went into, if it was merged or split.'),
});

export const NAMED = ['custodian', 'owner'] as const;

export const SPAN = withProperties(
  objectOf<Span>({
    lot: uuid('Id of the lot when the span began. Before a part was split off, that is its heap.'),
    how: { enum: SPAN_BEGINNINGS, description: 'What began the span.' },
    custodian: uuid('Id of the party that held the lot.'),
    owner: uuid('Id of the party that owned it.'),
    from: instant('When the span began.'),
    to: orNull(instant(), 'When the next one began, or nothing was left of the lot. Null while it lasts.'),
    emptied: orNull(EMPTYING, 'How the last of the lot went, if that ended the span.'),
    enteredAt: instant('When its beginning was entered, which can be later than `from`.'),
    rules: listOf(RULE, 'Each version of a protocol or barrier that covered the material at some time of the span.'),
    handover: orNull(HANDOVER, 'The handover that began it, if one did.'),
  }),
  { names: namesSchema(NAMED) },
);
