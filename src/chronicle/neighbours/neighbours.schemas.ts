// Response schemas for neighbours and the bulletin.
import { IsUUID } from 'class-validator';
import { Acknowledgement, instant, objectOf, rowOf, text } from '#http';
import { Doc } from '#validation';
import { MAX_ITEMS, type Bulletin, type Headline, type Rally } from './bulletin.ts';
import { BREACHES, TROUBLES, type Checkpoint } from './neighbour.events.ts';
import type { ConflictFound } from './neighbours.queries.ts';
import { neighboursView } from './neighbours.view.ts';

const latestListSchema = (items: object, what: string) => ({
  type: 'array',
  items,
  description: `The latest ${MAX_ITEMS} ${what}, newest first.`,
});

const headline = objectOf<Headline>({
  id: text('The protocol’s code, or the story’s id.'),
  title: text('Its title.'),
  at: instant('When it came into force, or was published.'),
});

const rally = objectOf<Rally>({
  title: text('The rally’s title.'),
  place: text('Where people should gather.'),
  until: instant('When the call to rally ends.'),
});

const news = {
  name: text('The community’s name.'),
  rules: latestListSchema(headline, 'protocols in force'),
  stories: latestListSchema(headline, 'published stories'),
  rallies: latestListSchema(rally, 'rallies'),
};

export const bulletin = objectOf<Bulletin>(news);

const checkpoint = objectOf<Checkpoint>({
  note: text('The checkpoint, as the neighbour signed it.'),
  size: { type: 'integer', description: 'The number of entries that it covers.' },
});

const conflict = objectOf<ConflictFound>({
  foundAt: instant('When this service noticed.'),
  breach: {
    enum: BREACHES,
    description: 'Whether entries were changed, or were lost, as happens when a backup is restored.',
  },
  before: { ...checkpoint, description: 'The checkpoint that this service had kept.' },
  after: { ...checkpoint, description: 'The later checkpoint that is inconsistent with it.' },
});

export const neighbourRow = rowOf(
  neighboursView.tables.neighbour,
  {
    ...news,
    key: { format: 'uuid', description: 'The neighbour’s id here.' },
    isListed: 'False once a steward has removed it.',
    address: 'The web address of its service.',
    publicKey: 'The key that it showed when it was added.',
    checkpoint: { ...checkpoint, description: 'Its latest checkpoint that this service has kept, if any.' },
    keptAt: 'When that checkpoint was kept.',
    trouble: { enum: TROUBLES, description: 'Why it cannot be read; null if it can.' },
    troubleSince: 'When that trouble was first recorded.',
  },
  { conflicts: latestListSchema(conflict, 'changes to its history') },
);

export class NeighbourAnswer extends Acknowledgement {
  @Doc('The neighbour’s id. It is the same whenever this community is added.')
  @IsUUID()
  readonly neighbour: string;

  constructor(done: Acknowledgement, neighbour: string) {
    super(done);
    this.neighbour = neighbour;
  }
}
