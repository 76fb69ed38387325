// Pages and forms for cases.
import { Controller } from '@nestjs/common';
import { assertMembersOnly } from '#community';
import { materialCustodyView, type CustodyTables, type Span } from '#custody';
import { CustodyChains } from '#custody/custody-chain/custody-chain.service.ts';
import {
  AddCaseStatement,
  CloseRemedy,
  CorrectCaseStatement,
  GiveCaseOpinion,
  OpenCase,
  StepAsideFromCase,
  WithdrawCase,
} from '#history/cases/case.commands.ts';
import { caseById, casesView, listCaseStatements, listLeftOutOfDraw, type CaseRow } from '#history/cases';
import { toNamedSubject } from '#history/cases/matter.ts';
import { CaseOutlooks } from './outlook.service.ts';
import { listPeopleToName } from '#web/pages/governance/disputes/naming.tsx';
import { Acting, Command, Commands, ForLinkedPersons, LogReader, notFound, SeeOther, type Html } from '#http';
import { defined, isUuid, msOf, type Rejection, readsCommunity } from '#kernel';
import { commandForm } from '#web/command-form/command-form.ts';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Histories, type HistoryLines } from '../record/histories.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { CasePage } from './case.page.tsx';
import { DisputeListPage } from './list.page.tsx';
import { listDisputes, listRecentHandovers } from './list.ts';
import { OpenCasePage } from './opening.page.tsx';
import { describeReaders } from './parts.tsx';
import { suggestRemedy } from './remedy.ts';
import { readSubjectTables, describeSubject } from './subject.ts';

/** A case about a handover also shows this many of the lot's earlier log entries. */
const ENTRIES_BEFORE_HANDOVER = 10;

/** Placeholder input for the dry runs that find out what the reader may do. */
const SAMPLE = { statement: '?', reasons: '?', finding: 'upheld' } as const;

async function requireCase(visit: Visit): Promise<CaseRow> {
  const id = visit.params['case'] ?? '';
  return caseById(await visit.read(casesView), visit.viewer, id) ?? notFound('case', id);
}

@Controller('cases')
export class CasePages {
  constructor(
    private readonly commands: Commands,
    private readonly forms: Forms,
    private readonly histories: Histories,
    private readonly log: LogReader,
    private readonly outlooks: CaseOutlooks,
    private readonly pages: Pages,
    private readonly chains: CustodyChains,
  ) {}

  @Page('')
  async all(@Visiting() visit: Visit): Promise<Html> {
    const { viewer, words } = visit;
    if (!viewer.linked) assertMembersOnly(viewer);
    const tables = await readSubjectTables(visit);
    const disputes = await listDisputes(visit, tables);
    const main = DisputeListPage({ visit, tables, disputes, handovers: listRecentHandovers(visit, tables.custody) });
    return this.pages.show(visit, { title: words.disputes.title, main });
  }

  @Page('new')
  async opening(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const { viewer, query, refused, words } = visit;
    if (viewer.person === undefined) return new SeeOther(visit.signInPath);
    const readIdParam = (name: string) => [refused?.typed.get(name), query[name]].find(isUuid);
    const named = { lot: readIdParam('lot'), transfer: readIdParam('transfer'), refusal: readIdParam('refusal') };
    const outlook = await this.outlooks.preview(visit, named);
    if (!outlook || visit.isPast) return new SeeOther(visit.to('/cases'));
    const { matter, parties } = outlook;
    if (parties.length === 0) assertMembersOnly(viewer);
    const sample = { ...defined(named), statement: SAMPLE.statement };
    const obstacle = refused
      ? undefined
      : await this.findRejectionByDryRun(visit, Object.assign(new OpenCase(), sample));
    const subject = describeSubject(visit, await readSubjectTables(visit), matter);
    return this.pages.show(visit, {
      title: words.cases.opening.title,
      main: OpenCasePage({ visit, named, subject, outlook, obstacle, people: await listPeopleToName(visit) }),
      ...(obstacle && { status: obstacle.status }),
    });
  }

  @Form('', 'opening')
  @ForLinkedPersons()
  open(@Command(OpenCase) command: OpenCase, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, ({ id }) => `/cases/${id}`);
  }

  @Page(':case')
  async one(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    if (visit.viewer.person === undefined) return new SeeOther(visit.signInPath);
    const row = await requireCase(visit);
    const tables = await readSubjectTables(visit);
    const mayRunCommand = async (command: object, values: object): Promise<boolean> =>
      row.state === 'open' &&
      !visit.isPast &&
      !(await this.findRejectionByDryRun(visit, Object.assign(command, { case: row.key }, values)));
    const { statement, ...opinion } = SAMPLE;
    const main = CasePage({
      visit,
      tables,
      row,
      statements: listCaseStatements(await visit.read(casesView), row, visit),
      leftOut: listLeftOutOfDraw(await visit.read(casesView), row.subject),
      rulesPath: await this.findRulesPath(visit, row),
      history: await this.loadSubjectHistory(visit, row),
      spans: await this.readChain(visit, tables.custody, row),
      remedy: row.state === 'upheld' ? await suggestRemedy(visit, tables, row) : undefined,
      mayJudge: await mayRunCommand(new GiveCaseOpinion(), opinion),
      maySpeak: await mayRunCommand(new AddCaseStatement(), { statement }),
    });
    return this.pages.show(visit, { title: describeSubject(visit, tables, row).title, main });
  }

  @Form(':case/statements', 'one')
  @ForLinkedPersons()
  state(@Command(AddCaseStatement) command: AddCaseStatement, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/cases/${command.case}`);
  }

  @Form(':case/opinions', 'one')
  @ForLinkedPersons()
  judge(@Command(GiveCaseOpinion) command: GiveCaseOpinion, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.choose(command, acting, `/cases/${command.case}`);
  }

  /**
   * Loads the history of what the case is about. For a handover it adds the lot's earlier entries, such as how the lot
   * was weighed.
   */
  private async loadSubjectHistory(visit: Visit, { about, subject, lot }: CaseRow): Promise<HistoryLines> {
    const own = await this.histories.load(visit, { about: subject });
    const first = own.lines.at(-1);
    if (about !== 'handover' || lot === null || !first || own.before !== undefined) return own;
    const earlier = await this.histories.load(visit, {
      about: lot,
      upTo: (first.entries?.[0] ?? first).position - 1,
      limit: ENTRIES_BEFORE_HANDOVER,
    });
    return { about: lot, lines: [...own.lines, ...earlier.lines], before: earlier.before };
  }

  /** Nothing changed hands in a refusal. An outsider may dispute a lot that they can no longer see. */
  private async readChain(
    { viewer, position }: Visit,
    custody: CustodyTables,
    { about, subject }: CaseRow,
  ): Promise<Span[]> {
    const lot = about === 'lot' ? subject : custody.transfer.get(subject)?.lot;
    return lot === undefined || !readsCommunity(viewer) ? [] : this.chains.read(lot, position, viewer);
  }

  /** The material's page as it was at the disputed handover or refusal. */
  private async findRulesPath(visit: Visit, row: CaseRow): Promise<string | undefined> {
    const matter = row.about === 'lot' ? undefined : this.outlooks.findMatter(toNamedSubject(row));
    if (!matter) return undefined;
    const { material, happenedAt, occurredAt } = matter;
    // A late entry can be older than its material, which has no page for that time.
    const then =
      occurredAt && (await visit.atPosition(this.log.positionAt(msOf(occurredAt))).read(materialCustodyView));
    return `/materials/${material}?asOf=${then && then.material.get(material) ? occurredAt : happenedAt}`;
  }

  private findRejectionByDryRun({ viewer }: Visit, command: object): Promise<Rejection | undefined> {
    return this.commands.previewRejection(command, viewer.person ?? '');
  }
}

async function loadCaseSubject(visit: Visit) {
  const row = await requireCase(visit);
  return { title: describeSubject(visit, await readSubjectTables(visit), row).title, href: `/cases/${row.key}` };
}

export const correctionForm = commandForm(CorrectCaseStatement, {
  path: 'cases/:case/statements/:key/correction',
  async subject(visit) {
    const key = visit.params['key'] ?? '';
    const row = await requireCase(visit);
    const statements = listCaseStatements(await visit.read(casesView), row, visit);
    const { statement } = statements.find((one) => one.key === key) ?? notFound('statement', key);
    const details = describeReaders(visit, row.parties);
    return { ...(await loadCaseSubject(visit)), details, statement: statement ?? '' };
  },
  text: ({ disputes: { correct }, cases: { statement } }) => ({
    ...correct,
    title: correct.statementTitle,
    fields: { statement: { label: statement.label } },
  }),
  saved: ({ statement }) => ({ statement }),
  skipsUnchanged: true,
  sample: () => ({ statement: '?' }),
});

export const stepAsideForm = commandForm(StepAsideFromCase, {
  path: 'cases/:case/recusal',
  subject: loadCaseSubject,
  text: (words) => words.disputes.stepAside,
});

export const withdrawalForm = commandForm(WithdrawCase, {
  path: 'cases/:case/withdrawal',
  subject: loadCaseSubject,
  text: (words) => words.cases.withdraw,
});

export const remedyClosingForm = commandForm(CloseRemedy, {
  path: 'cases/:case/remedy/closure',
  subject: loadCaseSubject,
  text: (words) => words.cases.remedy.close,
  sample: () => ({ note: '?' }),
});
