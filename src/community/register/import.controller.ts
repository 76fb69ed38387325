// Bringing in a register, for routes and pages alike: read whole, held against the members of now, tried or staged and proposed.
import { setImmediate as turn } from 'node:timers/promises';
import { Injectable } from '@nestjs/common';
import { Commands, Inquiries, inTurns, LogReader, notFound, Secrets, ServiceClock, Views, type Acting } from '#http';
import { Disclosures } from '../people/disclosures.service.ts';
import { defined, derivedId, Rejection, type Viewer } from '#kernel';
import type { CommunityTables } from '../directory/community.queries.ts';
import { communityView, SELF } from '../directory/community.view.ts';
import { communityRejections } from '../rejections.ts';
import type { Somebody } from '../directory/viewer.ts';
import { effectOf, importUnderWay, type Changed } from './import.queries.ts';
import { registerLayouts } from './layouts.view.ts';
import { openRegister, type RegisterTable } from './register-table.ts';
import { patiently, type Layout } from '../sheets/index.ts';
import type { TableAnswers } from '../sheets/table.commands.ts';
import { Namesakes } from './namesakes.ts';
import { changesIn, countOf, formerMembersIn, isNoticed, type Change, type ChangeKind } from './register-changes.ts';
import { BeginImport, ProposeImport, StageRows } from './register.commands.ts';
import { FAULTS_TOLD, readRegister, type Answers, type RegisterRow, type RowFault } from './register-file.ts';
import { MOST_NAMED, type Brought, type Concerned } from './register.schemas.ts';
import { PART, REGISTER_KEY, registerRejections, type ImportEvent, type Registered } from './register.ts';
import { stagedPersons } from './staged-persons.ts';

/** Parts that are staged in one commit of the log. */
const AT_ONCE = 4;

export interface RegisterBrought {
  readonly table: RegisterTable;
  /** Whether it has everybody: whoever is missing is struck off then. */
  readonly isWhole: boolean;
  /** By line: who is who, where the file leaves it open. */
  readonly answers?: Answers;
}

type Comparison = Pick<Brought, 'known' | 'former'> & { readonly changes: readonly Change[] };

/** By a steward, or by nobody. */
export function assertSteward(viewer: Viewer): asserts viewer is Somebody {
  if (!viewer.roles.includes('steward')) throw communityRejections.StewardRequired();
}

@Injectable()
export class RegisterImports {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly secrets: Secrets,
    private readonly log: LogReader,
    private readonly clock: ServiceClock,
    private readonly inquiries: Inquiries,
    private readonly disclosures: Disclosures,
    private readonly namesakes: Namesakes,
  ) {}

  /** Finds the table and settles its columns. @throws Rejection InvalidRegister, EmptyRegister */
  async opened(bytes: Buffer, answers: TableAnswers): Promise<RegisterTable> {
    const { tables } = await this.views.read(registerLayouts, { waitFor: this.log.head().position });
    const layouts = {
      hashKey: this.secrets.key(REGISTER_KEY),
      recall: (key: string) => tables.layout.get(key)?.layout as Layout | undefined,
    };
    const timeZone = (await this.views.read(communityView)).tables.community.get(SELF)?.timeZone ?? 'UTC';
    // Swedish writes days as 2026-05-20.
    const today = new Intl.DateTimeFormat('sv', { timeZone }).format(this.clock.now());
    return openRegister(bytes, answers, { layouts, today });
  }

  /** What it would change, by name. Nothing of it is kept. @throws Rejection InvalidRegister, NobodyNew, ImportUnderWay … */
  async tries({ table, isWhole, answers }: RegisterBrought, viewer: Viewer): Promise<Brought> {
    assertSteward(viewer);
    const { rows, skipped } = await readRegister(table, this.secrets.key(REGISTER_KEY), {
      unclearIn: (some) => this.unclearIn(some),
      answers,
    });
    const { position, tables } = await this.views.read(communityView);
    const barred = mayBegin(tables);
    if (barred) throw barred;
    const { changes, known, former } = await this.compare(rows, tables, isWhole);
    const changed = countsOf(changes);
    const of = (kind: ChangeKind): readonly Change[] => changes.filter((one) => one.kind === kind).slice(0, MOST_NAMED);
    const names = {
      new: of('new').map(({ name }) => name),
      renamed: of('renamed').map(({ before = '', name }) => ({ from: before, to: name })),
      missing: of('missing').map(({ name }) => name),
    };
    return {
      import: null,
      known,
      former,
      position,
      ...changed,
      ...effectOf(tables, changed),
      names,
      skipped,
      columns: table.step.report.columns,
    };
  }

  /** Proposed, for other stewards to confirm. Sent again, it goes on where it was. */
  async brings({ table, isWhole, answers }: RegisterBrought, acting: Acting, viewer: Viewer): Promise<Brought> {
    // Before a line is read; the decisions judge again.
    assertSteward(viewer);
    const proposing = stepOf(acting, 'proposed');
    // What is proposed already was clear then.
    const isProposed = this.log.findCommand(proposing.commandId) !== undefined;
    const unclearIn = async (some: readonly RegisterRow[]): Promise<readonly RowFault[]> =>
      isProposed ? [] : this.unclearIn(some);
    const { rows, digest, skipped } = await readRegister(table, this.secrets.key(REGISTER_KEY), { unclearIn, answers });
    const begun = await this.commands.run(
      Object.assign(new BeginImport(), {
        digest: isWhole ? `${digest} whole` : digest,
        ...defined({ layout: table.step.layout, skipped: skipped || undefined }),
      }),
      acting,
    );
    const { import: id } = begun.dataOf<Extract<ImportEvent, { type: 'ImportBegun' }>>('ImportBegun');
    // As of the beginning, so that whoever sends it again means the same persons.
    const { tables } = await patiently(() =>
      this.views.read(communityView, { asOf: begun.position, waitFor: begun.position }),
    );
    const { changes, known, former } = await this.compare(rows, tables, isWhole);
    const parts = Math.ceil(changes.length / PART);
    const staging: Promise<void>[] = [];
    for (let part = 0; part < parts; part += 1) {
      const staged = this.stage(id, part, changes.slice(part * PART, (part + 1) * PART), acting);
      // If it fails meanwhile, that is met when it is waited for.
      staged.catch(() => {});
      staging.push(staged);
      // Sealing takes a while: others get their turn in between.
      await (staging.length === AT_ONCE ? Promise.all(staging.splice(0)) : turn());
    }
    await Promise.all(staging);
    // Others may have become members meanwhile; whoever does from now on is asked then.
    const faults = await unclearIn(rows);
    if (faults.length > 0)
      throw registerRejections.InvalidRegister({ faults: faults.slice(0, FAULTS_TOLD), total: faults.length });
    const changed = countsOf(changes);
    const proposed = await this.commands.run(
      Object.assign(new ProposeImport(), { import: id, parts, ...changed }),
      proposing,
    );
    return {
      import: id,
      known,
      former,
      position: proposed.position,
      ...changed,
      ...effectOf(tables, changed),
      names: null,
    };
  }

  /** Whom an import concerns, part by part. Who reads it is put on record. */
  async concerned(
    id: string,
    part: number,
    viewer: Viewer,
    asOf: number,
  ): Promise<{ readonly rows: readonly Concerned[]; readonly next: number | null }> {
    assertSteward(viewer);
    const { tables } = await this.views.read(communityView, { asOf, waitFor: asOf });
    const found =
      (await this.inquiries.answer(stagedPersons, { import: id, part }, { by: viewer.person, asOf })) ??
      notFound('import', id);
    await this.disclosures.record(viewer, 'register');
    const rows = found.rows.flatMap((row): Concerned[] => {
      const { person, name, member, change = member === undefined ? 'new' : 'number' } = row;
      if (change === 'plain') return [];
      const before = change === 'renamed' ? this.open(tables.person.get(person)?.name ?? '') : undefined;
      return [{ person: member ?? person, name: this.open(name) ?? null, change, before: before ?? null }];
    });
    return { rows, next: found.next };
  }

  private readonly open = (sealed: string): string | undefined => this.secrets.open(sealed);

  /** @throws Rejection NobodyNew */
  private async compare(rows: readonly RegisterRow[], tables: CommunityTables, isWhole: boolean): Promise<Comparison> {
    const changes = await inTurns(changesIn(rows, tables, this.open, isWhole));
    const former = await inTurns(formerMembersIn(rows, tables));
    const found = { known: rows.length - countOf(changes, 'new') - former.length, former: former.slice(0, MOST_NAMED) };
    if (!changes.some(isNoticed))
      throw registerRejections.NobodyNew(former.length > 0 ? found : { known: found.known });
    return { changes, ...found };
  }

  /** Lines that leave open who is who, as of now. */
  private async unclearIn(rows: readonly RegisterRow[]): Promise<readonly RowFault[]> {
    const now = { waitFor: this.log.head().position };
    return this.namesakes.unclearIn(rows, await patiently(() => this.views.read(communityView, now)));
  }

  /** Each part is there once: one that a request before this one has brought is not brought again. */
  private async stage(id: string, part: number, changes: readonly Change[], acting: Acting): Promise<void> {
    const step = stepOf(acting, `part ${part}`);
    if (this.log.findCommand(step.commandId)?.events.some((event) => !event.void)) return;
    const names = this.secrets.sealAll(
      changes.map(({ person, member, name }) => ({ person: member ?? person, text: name })),
    );
    const rows = changes.flatMap(({ kind, person, member, plain }, at): Registered[] => {
      const name = names[at];
      if (name === undefined) return [];
      const change = kind === 'new' || kind === 'number' ? {} : { change: kind };
      return [
        {
          person,
          name,
          ...(member === undefined ? {} : { member }),
          ...(plain === undefined ? {} : { plain }),
          ...change,
        },
      ];
    });
    try {
      await this.commands.run(Object.assign(new StageRows(), { import: id, part, rows }), step);
    } catch (error) {
      // The same file comes twice at once.
      if (!(error instanceof Rejection && error.name === 'IdempotencyKeyReused')) throw error;
    }
  }
}

const countsOf = (changes: readonly Change[]): Changed => ({
  persons: countOf(changes, 'new'),
  renamed: countOf(changes, 'renamed'),
  missing: countOf(changes, 'missing'),
});

/** One of the commands that a request takes, with an id of its own. */
const stepOf = (acting: Acting, step: string): Acting => ({ ...acting, commandId: derivedId(acting.commandId, step) });

/** As the decision to begin one would judge. */
function mayBegin(tables: CommunityTables): Rejection | undefined {
  if (tables.community.get(SELF)?.status !== 'in-force') return communityRejections.CommunityNotInForce();
  const underWay = importUnderWay(tables);
  return underWay && registerRejections.ImportUnderWay({ import: underWay.import });
}
