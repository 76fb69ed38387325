// Adds the names of parties and people to rows that contain their ids. Names that the viewer may not see are left out.
import { Injectable, Logger } from '@nestjs/common';
import { answer, Secrets, timeDependentAnswer, Views, type Answer } from '#http';
import type { Viewer } from '#kernel';
import { KeyFileDamaged, KeyMissing, SealBroken, type Page } from '#runtime';
import { readAnyName } from './community.queries.ts';
import { readCommunitySeenBy } from './party-sight.ts';

type Ids<K extends string> = Readonly<Record<K, string | null>>;
type Named<R> = R & { readonly names: Readonly<Record<string, string>> };

/** The JSON schema of a row's `names` property. `columns` lists the columns that hold ids. */
export const namesSchema = (columns: readonly string[]): object => ({
  type: 'object',
  description:
    'The names that belong to the ids in this row. A name is left out if the caller may not know it, or if it is ' +
    'erased or unreadable.',
  properties: Object.fromEntries(
    columns.map((column) => [column, { type: 'string', description: `The name for the id in \`${column}\`.` }]),
  ),
});

/**
 * Chooses how to wrap a viewer's response. A representative's access ends when their appointment expires, and no event
 * records that. So responses to signed-in non-members are marked as depending on the time.
 */
const chooseAnswerBuilder = ({ linked, member }: Viewer): typeof timeDependentAnswer =>
  linked && !member ? timeDependentAnswer : answer;

@Injectable()
export class Names {
  private readonly logger = new Logger(Names.name);

  constructor(
    private readonly views: Views,
    private readonly secrets: Secrets,
  ) {}

  /** Returns a function that adds `names` to a row. Each name is decrypted only once. */
  async createNameAdder<K extends string>(
    position: number,
    viewer: Viewer,
    columns: readonly K[],
  ): Promise<<R extends Ids<K>>(row: R) => Named<R>> {
    const { tables } = await readCommunitySeenBy(this.views, viewer, { asOf: position, waitFor: position });
    const known = new Map<string, string | undefined>();
    const nameEntriesFor = (column: K, id: string | null): [K, string][] => {
      if (id === null) return [];
      if (!known.has(id))
        known.set(
          id,
          readAnyName(tables, id, viewer, (sealed) => this.tryDecrypt(sealed)),
        );
      const name = known.get(id);
      return name === undefined ? [] : [[column, name]];
    };
    return (row) => ({
      ...row,
      names: Object.fromEntries(columns.flatMap((column) => nameEntriesFor(column, row[column]))),
    });
  }

  async answerRow<K extends string>(
    position: number,
    viewer: Viewer,
    columns: readonly K[],
    row: Ids<NoInfer<K>>,
  ): Promise<Answer> {
    const addNames = await this.createNameAdder(position, viewer, columns);
    return chooseAnswerBuilder(viewer)(position, addNames(row));
  }

  async answerPage<K extends string>(
    position: number,
    viewer: Viewer,
    columns: readonly K[],
    page: Page<Ids<NoInfer<K>>>,
  ): Promise<Answer> {
    const addNames = await this.createNameAdder(position, viewer, columns);
    return chooseAnswerBuilder(viewer)(position, { ...page, rows: page.rows.map(addNames) });
  }

  /** Decrypts a name, or logs a warning and returns undefined. One lost or damaged key must not break a whole list. */
  private tryDecrypt(sealed: string): string | undefined {
    try {
      return this.secrets.open(sealed);
    } catch (error) {
      if (!(error instanceof KeyMissing || error instanceof KeyFileDamaged || error instanceof SealBroken)) throw error;
      this.logger.warn(`a name was left out: ${error.message}`);
      return undefined;
    }
  }
}
