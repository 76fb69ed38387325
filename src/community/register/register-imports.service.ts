// Imports a register, for both routes and pages. It reads the file and compares it with the current members, then does
// a dry run or stages and proposes the import.
import { setImmediate as turn } from 'node:timers/promises';
import { Injectable } from '@nestjs/common';
import {
  Commands,
  Inquiries,
  runInSteps,
  LogReader,
  notFound,
  Secrets,
  ServiceClock,
  Views,
  type Acknowledgement,
  type Acting,
} from '#http';
import { type Snapshot } from '#runtime';
import { assertSteward } from '../directory/viewer.ts';
import { Disclosures } from '../people/disclosures.service.ts';
import { defined, derivedId, Rejection, type Viewer } from '#kernel';
import type { CommunityTables } from '../directory/community.queries.ts';
import { communityView, SELF } from '../directory/community.view.ts';
import { communityRejections } from '../directory/rejections.ts';
import { cleanCellText } from './card-number.ts';
import { computeImportEffect, findPendingImport, type ImportCounts } from './import.queries.ts';
import type { SheetAnswers } from '../sheets/index.ts';
import { registerLayoutsView } from './layouts.view.ts';
import { openRegister, type RegisterTable } from './register-table.ts';
import { retryWhileLagging } from '../sheets/index.ts';
import type { TableAnswers } from '../sheets/table.commands.ts';
import { findDoubtfulNames, findReturning } from './name-list.ts';
import { Namesakes } from './namesakes.ts';
import {
  findRegisterChanges,
  countChanges,
  findFormerMembers,
  isVisibleChange,
  type Change,
  type ChangeKind,
} from './register-changes.ts';
import { BeginImport, ProposeImport, ProposePerson, StageRows, type AddByName } from './register.commands.ts';
import {
  MAX_FAULTS_REPORTED,
  readRegister,
  type NamesakeAnswers,
  type RegisterRow,
  type RowFault,
} from './register-file.ts';
import { MAX_NAMED, type ImportResult, type AffectedPerson } from './register.schemas.ts';
import { IMPORT_PART_SIZE, REGISTER_KEY, type ImportEvent, type NamedPerson, type StagedRow } from './register.ts';
import { registerRejections } from './rejections.ts';
import { stagedPersonsInquiry } from './staged-persons.ts';

/** How many parts of an import are written to the log in one commit. */
const PARTS_PER_COMMIT = 4;

export interface RegisterUpload {
  readonly table: RegisterTable;
  /** True if the file lists every resident. Members who are missing from it are then struck off. */
  readonly isWhole: boolean;
  /** The steward's answers, by line, about which people are existing members. */
  readonly answers?: NamesakeAnswers;
}

interface NameList {
  readonly names: readonly string[];
  /** The steward's answers about doubtful names: see `returningAnswer`. */
  readonly distinct: readonly unknown[];
  /** Only the page asks whether a former member is coming back. */
  readonly offersReturn?: true;
}

type Comparison = Pick<ImportResult, 'known' | 'former'> & { readonly changes: readonly Change[] };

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

  /** Finds the table in the file and identifies its columns. @throws Rejection InvalidRegister, EmptyRegister */
  async openFile(bytes: Buffer, answers: TableAnswers & SheetAnswers): Promise<RegisterTable> {
    const { tables } = await this.views.read(registerLayoutsView, { waitFor: this.log.head().position });
    const layouts = {
      hashKey: this.secrets.key(REGISTER_KEY),
      recall: (key: string) => tables.layout.get(key)?.layout,
    };
    const timeZone = (await this.views.read(communityView)).tables.community.get(SELF)?.timeZone ?? 'UTC';
    // The Swedish locale formats dates as 2026-05-20.
    const today = new Intl.DateTimeFormat('sv', { timeZone }).format(this.clock.now());
    return openRegister(bytes, answers, { layouts, today });
  }

  /**
   * Lists what the import would change, with names, and records nothing.
   * @throws Rejection such as InvalidRegister, NobodyNew or ImportUnderWay
   */
  async dryRun({ table, isWhole, answers }: RegisterUpload, viewer: Viewer): Promise<ImportResult> {
    assertSteward(viewer);
    const { rows, skipped } = await readRegister(table, this.secrets.key(REGISTER_KEY), {
      unclearIn: (some) => this.findAmbiguousLines(some),
      answers,
    });
    const { position, tables } = await this.views.read(communityView);
    const barred = whyCannotBeginImport(tables);
    if (barred) throw barred;
    const { changes, known, former } = await this.compareWithMembers(rows, tables, isWhole);
    const changed = countImportChanges(changes);
    const changesOfKind = (kind: ChangeKind): readonly Change[] =>
      changes.filter((one) => one.kind === kind).slice(0, MAX_NAMED);
    const names = {
      new: changesOfKind('new').map(({ name }) => name),
      renamed: changesOfKind('renamed').map(({ before = '', name }) => ({ from: before, to: name })),
      missing: changesOfKind('missing').map(({ name }) => name),
    };
    return {
      import: null,
      known,
      former,
      position,
      ...changed,
      ...computeImportEffect(tables, changed),
      names,
      skipped,
      columns: table.step.report.columns,
    };
  }

  /**
   * Writes the import's rows to the log, and proposes the import to the other stewards. A retry resumes where the
   * earlier attempt stopped.
   */
  async stageAndPropose(
    { table, isWhole, answers }: RegisterUpload,
    acting: Acting,
    viewer: Viewer,
  ): Promise<ImportResult> {
    // Fail early, before reading the file. The deciders check again.
    assertSteward(viewer);
    const proposing = withStepId(acting, 'proposed');
    // Skip the namesake check on a retry of an import that was already proposed.
    const isProposed = this.log.findCommand(proposing.commandId) !== undefined;
    const checkForNamesakes = async (some: readonly RegisterRow[]): Promise<readonly RowFault[]> =>
      isProposed ? [] : this.findAmbiguousLines(some);
    const { rows, digest, skipped } = await readRegister(table, this.secrets.key(REGISTER_KEY), {
      unclearIn: checkForNamesakes,
      answers,
    });
    const begun = await this.commands.run(
      Object.assign(new BeginImport(), {
        digest: isWhole ? `${digest} whole` : digest,
        ...defined({ layout: table.step.layout, charset: table.charset, skipped: skipped || undefined }),
      }),
      acting,
    );
    const { import: id } = begun.dataOf<Extract<ImportEvent, { type: 'ImportBegun' }>>('ImportBegun');
    // Read as of the import's start, so that a retry computes the same changes.
    const { tables } = await retryWhileLagging(() =>
      this.views.read(communityView, { asOf: begun.position, waitFor: begun.position }),
    );
    const { changes, known, former } = await this.compareWithMembers(rows, tables, isWhole);
    const parts = Math.ceil(changes.length / IMPORT_PART_SIZE);
    const staging: Promise<void>[] = [];
    for (let part = 0; part < parts; part += 1) {
      const staged = this.stagePart(
        id,
        part,
        changes.slice(part * IMPORT_PART_SIZE, (part + 1) * IMPORT_PART_SIZE),
        acting,
      );
      // Avoid an unhandled rejection. The error is thrown when the promise is awaited below.
      staged.catch(() => {});
      staging.push(staged);
      // Encrypting is slow, so yield to the event loop between parts.
      await (staging.length === PARTS_PER_COMMIT ? Promise.all(staging.splice(0)) : turn());
    }
    await Promise.all(staging);
    // Check for namesakes again, because people may have joined while the rows were being written. Anyone who applies
    // after this is checked when they are admitted.
    const faults = await checkForNamesakes(rows);
    if (faults.length > 0)
      throw registerRejections.InvalidRegister({ faults: faults.slice(0, MAX_FAULTS_REPORTED), total: faults.length });
    const changed = countImportChanges(changes);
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
      ...computeImportEffect(tables, changed),
      names: null,
    };
  }

  /** Proposes an import of one person to the other stewards. @throws Rejection such as NamesakeExists or ImportUnderWay */
  addByName({ name: typed, somebodyElse }: AddByName, acting: Acting, viewer: Viewer): Promise<Acknowledgement> {
    const name = cleanCellText(typed);
    return this.addNames({ names: [name], distinct: somebodyElse ? [name] : [] }, acting, viewer);
  }

  /** Proposes one import of everybody on the list. @throws Rejection such as NamesakeExists or ImportUnderWay */
  async addNames(list: NameList, acting: Acting, viewer: Viewer): Promise<Acknowledgement> {
    assertSteward(viewer);
    const { commandId } = acting;
    const now = await this.readNow();
    // A retry would find the people whom it has added.
    const isRetry = this.log.findCommand(commandId) !== undefined;
    if (!isRetry) await this.assertNoDoubts(list, now);
    const lines = list.names.map((name, at) => {
      const former = findReturning(name, list.distinct);
      const known = former && this.decrypt(now.tables.person.get(former)?.name ?? '');
      return {
        person: former ?? derivedId(commandId, at === 0 ? 'person' : `person ${at}`),
        name: known ?? name,
        former,
      };
    });
    const rows = [...new Map(lines.map(({ person, name }) => [person, { person, name }])).values()];
    const former = [...new Set(lines.flatMap((line) => line.former ?? []))];
    const returning = former.length > 0 ? former : undefined;
    const [first, ...rest] = rows;
    const propose = () => {
      const others = rest.length > 0 ? this.encryptNames(rest, commandId) : undefined;
      return this.commands.run(Object.assign(new ProposePerson(), first, defined({ others, returning })), acting);
    };
    // The two requests of a double tap encrypt the names differently. The slower one then takes the stored ones.
    return propose().catch((error: unknown) => {
      if (error instanceof Rejection && error.name === 'IdempotencyKeyReused') return propose();
      throw error;
    });
  }

  /** @throws Rejection such as NamesakeExists or ImportUnderWay */
  private async assertNoDoubts(
    { names, distinct, offersReturn }: NameList,
    now: Snapshot<typeof communityView.tables>,
  ): Promise<void> {
    const barred = whyCannotBeginImport(now.tables);
    if (barred) throw barred;
    const findPeople = async (name: string) => ({
      persons: await this.namesakes.findNamesakesOf({ person: '', name }, now),
      former: offersReturn ? await this.namesakes.findReturnable(name, now) : [],
    });
    const doubts = findDoubtfulNames(names, await Promise.all(names.map(findPeople)));
    const isSettled = (name: string): boolean => {
      const doubt = doubts.find((one) => one.name === name);
      const returning = findReturning(name, distinct);
      return returning === undefined ? !doubt || distinct.includes(name) : doubt?.former.includes(returning) === true;
    };
    if (names.every(isSettled)) return;
    throw registerRejections.NamesakeExists({
      persons: [...new Set(doubts.flatMap(({ persons }) => persons))],
      doubts,
    });
  }

  /** Reuses the ciphertexts of an earlier attempt, so that a resent list is recognised as the same command. */
  private encryptNames(rows: readonly Pick<RegisterRow, 'person' | 'name'>[], commandId: string): StagedRow[] {
    const earlier = this.log.findCommand(commandId)?.events.at(-1)?.data as { named?: NamedPerson } | undefined;
    const fresh = this.secrets.sealAll(rows.map(({ person, name }) => ({ person, text: name })));
    return rows.flatMap(({ person, name: text }, at) => {
      const stored = earlier?.named?.others?.[at]?.name;
      const name = stored !== undefined && this.decrypt(stored) === text ? stored : fresh[at];
      return name === undefined ? [] : [{ person, name }];
    });
  }

  /**
   * Lists the people in one part of an import. Their names are confidential, so it records that the viewer has read
   * them.
   */
  async listAffectedPeople(
    id: string,
    part: number,
    viewer: Viewer,
    asOf: number,
  ): Promise<{ readonly rows: readonly AffectedPerson[]; readonly next: number | null }> {
    assertSteward(viewer);
    const { tables } = await this.views.read(communityView, { asOf, waitFor: asOf });
    const found =
      (await this.inquiries.answer(stagedPersonsInquiry, { import: id, part }, { by: viewer.person, asOf })) ??
      notFound('import', id);
    await this.disclosures.record(viewer, 'register');
    const rows = found.rows.flatMap((row): AffectedPerson[] => {
      const { person, name, member, change = member === undefined ? 'new' : 'number' } = row;
      if (change === 'plain') return [];
      const before = change === 'renamed' ? this.decrypt(tables.person.get(person)?.name ?? '') : undefined;
      return [{ person: member ?? person, name: this.decrypt(name) ?? null, change, before: before ?? null }];
    });
    return { rows, next: found.next };
  }

  private readonly decrypt = (sealed: string): string | undefined => this.secrets.open(sealed);

  /** Compares the file's rows with the current members. @throws Rejection NobodyNew if nothing would change */
  private async compareWithMembers(
    rows: readonly RegisterRow[],
    tables: CommunityTables,
    isWhole: boolean,
  ): Promise<Comparison> {
    const changes = await runInSteps(findRegisterChanges(rows, tables, this.decrypt, isWhole));
    const former = await runInSteps(findFormerMembers(rows, tables));
    const found = {
      known: rows.length - countChanges(changes, 'new') - former.length,
      former: former.slice(0, MAX_NAMED),
    };
    if (!changes.some(isVisibleChange))
      throw registerRejections.NobodyNew(former.length > 0 ? found : { known: found.known });
    return { changes, ...found };
  }

  /** Finds lines that may refer to a current member. */
  private async findAmbiguousLines(rows: readonly RegisterRow[]): Promise<readonly RowFault[]> {
    return this.namesakes.findAmbiguousLines(rows, await this.readNow());
  }

  private readNow() {
    const now = { waitFor: this.log.head().position };
    return retryWhileLagging(() => this.views.read(communityView, now));
  }

  /** Encrypts one part of the changes and writes it to the log, unless an earlier attempt already did. */
  private async stagePart(id: string, part: number, changes: readonly Change[], acting: Acting): Promise<void> {
    const step = withStepId(acting, `part ${part}`);
    if (this.log.findCommand(step.commandId)?.events.some((event) => !event.void)) return;
    const names = this.secrets.sealAll(
      changes.map(({ person, member, name }) => ({ person: member ?? person, text: name })),
    );
    const rows = changes.flatMap(({ kind, person, member, plain }, at): StagedRow[] => {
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
      // Ignore a duplicate: it means that a concurrent upload of the same file has written this part.
      if (!(error instanceof Rejection && error.name === 'IdempotencyKeyReused')) throw error;
    }
  }
}

const countImportChanges = (changes: readonly Change[]): ImportCounts => ({
  persons: countChanges(changes, 'new'),
  renamed: countChanges(changes, 'renamed'),
  missing: countChanges(changes, 'missing'),
});

/** Gives one step of the request its own derived command id. */
const withStepId = (acting: Acting, step: string): Acting => ({
  ...acting,
  commandId: derivedId(acting.commandId, step),
});

/** Mirrors the checks of `BeginImport`, for a dry run. */
function whyCannotBeginImport(tables: CommunityTables): Rejection | undefined {
  if (tables.community.get(SELF)?.status !== 'in-force') return communityRejections.CommunityNotInForce();
  const underWay = findPendingImport(tables);
  return underWay && registerRejections.ImportUnderWay({ import: underWay.import });
}
