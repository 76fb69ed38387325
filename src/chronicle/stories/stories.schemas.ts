import { CLAUSES } from '#governance/proposal-state/clause.commands.ts';
import { FIGURE_UNITS } from '#custody';
import { FINDINGS } from '#governance';
import { instant, integer, listOf, objectOf, rowOf, text, textOrNull, withProperties } from '#http';
import { UNITS, type Quantity } from '#kernel';
import { QUOTED_TOTALS, type QuotedTotal } from './quoted-totals.ts';
import type { QuotedProtocol, QuotedRefusal, QuotedVote } from './quotes.ts';
import { storiesView, type Correction } from './stories.view.ts';
import type { ResolvedQuote } from './story-resolver.service.ts';
import { QUOTE_KINDS, type Claim, type Quote, type StoryMedium } from './story.events.ts';
import { type PublishedStory } from './stories.queries.ts';

const quoteKindSchema = (name: string) => ({ enum: [name], description: 'What kind of thing is quoted.' });
const quantitySchema = (description: string) => ({
  ...objectOf<Quantity>({ amount: text('An exact decimal.'), unit: { enum: UNITS, description: 'Its unit.' } }),
  description,
});

const counts = objectOf<NonNullable<QuotedVote['counts']>>({
  yes: integer('Votes for.'),
  no: integer('Votes against.'),
  abstain: integer('Abstentions.'),
});

const vote = objectOf<QuotedVote>({
  kind: quoteKindSchema('vote'),
  title: text('The proposal’s title.'),
  state: text('The proposal’s state.'),
  outcome: text('The outcome on its certificate.'),
  roll: integer('How many people could vote.'),
  ballots: integer('How many voted, including abstentions.'),
  counts: { anyOf: [counts, { type: 'null' }], description: 'The result; null in a vote between options.' },
  elected: textOrNull('The title of the option that won, if any.'),
});

const protocol = objectOf<QuotedProtocol>({
  kind: quoteKindSchema('protocol'),
  title: text('The protocol’s title.'),
  prose: text('Its reasons, as its proposers wrote them.'),
  clauses: listOf({ oneOf: Object.values(CLAUSES) }, 'Its clauses, as `/protocols` gives them.'),
  proposal: text('Id of the proposal that enacted this text.'),
  enactedAt: instant('When this text came into force.'),
  clausesSuspended: integer('How many of its clauses are suspended.'),
});

const total = objectOf<QuotedTotal>({
  kind: quoteKindSchema('total'),
  total: {
    enum: QUOTED_TOTALS,
    description: 'Which figure it is. `handedOut` is net, and only in quotes from before 1.1.',
  },
  materialName: textOrNull('The material’s name; null for all materials.'),
  figure: {
    anyOf: [quantitySchema('An amount.'), { type: 'integer' }],
    description: 'An amount, or a number of refusals.',
  },
  from: textOrNull(
    'With this `from`, `/dashboard` has the same figure. Null for a quote from before 1.1, which counts entries by when they were recorded.',
  ),
});

const refusal = objectOf<QuotedRefusal>({
  kind: quoteKindSchema('refusal'),
  isOffer: { type: 'boolean', description: 'Whether a sale or another offer was refused, rather than a request.' },
  at: instant('When it was refused.'),
  partyName: textOrNull(
    'Who would have got it; null unless it is an outside party and the charter makes their names public.',
  ),
  materialName: text('The material’s name.'),
  quantity: quantitySchema('How much was asked for or offered.'),
  rules: listOf(
    objectOf<QuotedRefusal['rules'][number]>({ title: text('The rule’s title.'), path: text('Its page.') }),
    'The protocols and barriers that refused it.',
  ),
  finding: { enum: [...FINDINGS, null], description: 'The ruling on a complaint about the refusal, if any.' },
});

const nullableQuoteSchema = (description: string) => ({
  anyOf: [vote, protocol, total, refusal, { type: 'null' }],
  description,
});

const number = integer('The number that stands for it in the text, in square brackets.');
const reference = {
  number,
  kind: { enum: QUOTE_KINDS, description: 'What kind of thing is quoted.' },
  subject: text('A proposal’s id, a protocol’s code, the name of a total, or a refused request’s id.'),
  position: integer('The log position that it is quoted at.'),
};
const narrowed = {
  material: text('The material that a total is limited to.'),
  unit: { enum: FIGURE_UNITS, description: 'The unit of a total of material. Kilograms if left out.' },
  countsByDay: { const: true, description: 'Set on a total that has the dashboard’s figures.' },
  saysProposed: { const: true, description: 'Set on a vote whose title says so if something was only proposed.' },
};

const resolvedQuoteSchema = objectOf<ResolvedQuote, keyof typeof narrowed>(
  {
    ...reference,
    at: instant('The time of that position.'),
    original: nullableQuoteSchema('What it showed at that position; null while the charter does not make it public.'),
    latest: nullableQuoteSchema('What it shows now, or at `asOf`; null if it is not public or no longer exists.'),
  },
  narrowed,
);

const claim = objectOf<Claim, 'source'>(
  { by: text('Who made the claim.'), text: text('What they said.') },
  { source: text('Where and when they said it.') },
);

const content = {
  key: { format: 'uuid', description: 'The story’s id.' },
  title: 'The story’s title.',
  text: 'The story in Markdown. `[1]` stands for the quote or medium with that number.',
  claim: { ...claim, description: 'The outside claim that the story answers, if any.' },
  quotes: listOf(
    objectOf<Quote, keyof typeof narrowed>(reference, narrowed),
    'What it quotes. `GET /stories/{story}` has the figures.',
  ),
  media: listOf(
    objectOf<StoryMedium>({ number, medium: text('Its hash. `/media` has its description and its file.') }),
    'Its pictures, sound and film.',
  ),
};
const resolvedQuotes = { quotes: listOf(resolvedQuoteSchema, 'Its quotes, as a visitor may see them.') };

const published = {
  ...content,
  byline: 'The name that its author chose to show, if any.',
  publishedAt: 'When it was published. A correction keeps this.',
  corrections: listOf(
    objectOf<Correction>({
      note: text('What was wrong, and what has changed.'),
      at: instant('When it was corrected.'),
      position: integer('Read the story as of the position before this one to get the earlier version.'),
    }),
    'Its corrections, oldest first.',
  ),
};
const drafted = { ...content, savedAt: 'When it was last changed.' };

const withdrawn = objectOf<NonNullable<PublishedStory['withdrawal']>>({
  at: instant('When they were withdrawn.'),
  before: integer('Only members can read the versions before this log position.'),
});
const withdrawal = { anyOf: [withdrawn, { type: 'null' }], description: 'Set if versions of it have been withdrawn.' };

export const storyRow = withProperties(rowOf(storiesView.tables.story, published), { withdrawal });
export const resolvedStorySchema = withProperties(
  rowOf(storiesView.tables.story, { ...published, ...resolvedQuotes }),
  { withdrawal },
);
export const draftRow = rowOf(storiesView.tables.draft, drafted);
export const resolvedDraftSchema = rowOf(storiesView.tables.draft, { ...drafted, ...resolvedQuotes });
