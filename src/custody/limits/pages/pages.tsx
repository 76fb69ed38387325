// The pages for the reports that reporting clauses require.
import { isAbout } from '#community';
import { FileReport } from '../../commands/index.ts';
import { accounts, dutiesOf, dutiesShown, isRepresented } from '#custody';
import { protocolStatus } from '#governance';
import { notFound } from '#http';
import { isUuid, maySee } from '#kernel';
import { commandForm } from '#web/command-form/command-form.ts';
import { clauseInWords } from '#web/kit/clause.ts';
import type { CustodyPages } from '../../lots/pages/custody-pages.ts';
import { isKeeper } from '../../sales/pages/possible.ts';
import { partiesTended } from '../../lots/pages/worked.ts';
import { clauseOf, filingPath, mayFile, MOST_DUTIES, titleOf } from './duties.ts';
import { ReportPages } from './reports.controller.ts';
import { Due } from './reports.page.tsx';

const reportForm = commandForm(FileReport, {
  path: 'reports/due/:party/:protocol/:clause',
  section: 'materials',
  async subject(visit) {
    const { party = '', protocol = '', clause = '' } = visit.params;
    if (!isUuid(party) || !maySee(visit.viewer, ['community', { party }])) return notFound('party', party);
    const [duty, governance] = [{ party, protocol, clause }, await visit.read(protocolStatus)];
    const asks = clauseOf(governance, duty);
    return {
      title: `${visit.name(party)}: ${titleOf(governance, duty)}`,
      href: `/reports?party=${party}`,
      details: asks && <p class="quote">{clauseInWords(visit, asks)}</p>,
    };
  },
  text: (words) => words.custody.reports.form,
  sample: () => ({ statement: '-' }),
});

export const reportsPages: CustodyPages = {
  routes: [ReportPages, reportForm],

  links: (visit) =>
    visit.viewer.person === undefined
      ? []
      : [{ href: visit.to('/reports'), text: visit.words.custody.reports.title, isRare: true }],

  /** Keepers are also reminded of reports that are due from parties without an account. */
  async tasks(visit) {
    const tables = await visit.read(accounts);
    const own = partiesTended(visit).flatMap((party) => dutiesOf(tables, party, MOST_DUTIES));
    const passedOn = (isKeeper(visit) ? dutiesShown(tables, visit.viewer, MOST_DUTIES) : []).filter(
      ({ key, party }) => !own.some((one) => one.key === key) && mayFile(visit, party) && !isRepresented(visit, party),
    );
    const { reports: words } = visit.words.custody;
    return [...own, ...passedOn].map((duty) => ({
      kind: 'reports',
      urgency: 'normal',
      title: visit.words.today.waits.reports.title(
        duty.party === visit.viewer.person ? undefined : visit.name(duty.party),
      ),
      href: filingPath(duty),
      action: words.form.title,
      deadline: duty.due,
    }));
  },

  async onLot(visit, { custodian, material, amount }) {
    if (amount === '0' || !maySee(visit.viewer, ['community', { party: custodian }])) return {};
    const [tables, governance] = [await visit.read(accounts), await visit.read(protocolStatus)];
    const duties = dutiesOf(tables, custodian, MOST_DUTIES).filter((duty) => {
      const clause = clauseOf(governance, duty);
      return clause !== undefined && isAbout(clause, material);
    });
    if (duties.length === 0) return {};
    return {
      section: (
        <section>
          <h2>{visit.words.custody.reports.dueTitle}</h2>
          <Due visit={visit} governance={governance} duties={duties} />
        </section>
      ),
    };
  },
};
