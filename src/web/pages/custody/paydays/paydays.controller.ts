// The pages of paydays: their list, the next one, a recorded one, and the statements.
import { Controller } from '@nestjs/common';
import { assertMembersOnly, communityRejections } from '#community';
import { salesView, materialCustodyView } from '#custody';
import {
  listFallenSettlements,
  listOpenSettlements,
  listSettlementsOf,
  settlementsView,
} from '#custody/paydays/debts/settlements.view.ts';
import { workOutPayday, type Choices, type NextPayday } from '#custody/paydays/next-payday.ts';
import { scanOwnStatements } from '#custody/paydays/own-statements.ts';
import { RecordPayday } from '#custody/paydays/payday.commands.ts';
import { formatChoices } from '#custody/paydays/paydays.schemas.ts';
import { listStandingPaydays, listStatements, paydaysView } from '#custody/paydays/paydays.view.ts';
import { Acting, ForLinkedPersons, notFound, SeeOther, toValidatedCommand, type Html } from '#http';
import { defined, readsCommunity, Rejection } from '#kernel';
import { toPageOptions } from '#runtime';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { buildHref } from '../ledger/links.tsx';
import { findLocalCurrency, findUsualCurrency } from '../trade/currencies.ts';
import { fingerprintOf, readAskedChoices, readTypedChoices, withoutRefused } from './choices.form.ts';
import { listUnconfirmedEntries } from './in-doubt.tsx';
import { NextPaydayPage, NotRecorded } from './next.page.tsx';
import { OWN_STATEMENTS_PATH } from './own-paydays.tsx';
import { PaydayNotice, PaydayPage, PaydaysPage, type RecordedPayday } from './payday.page.tsx';
import { StatementsPage } from './statements.page.tsx';
import { namePayday } from './wording.ts';
import { readerOf } from './view-reader.ts';

async function readPaydays(visit: Visit) {
  assertMembersOnly(visit.viewer);
  // For the materials' names.
  await visit.read(materialCustodyView);
  return visit.read(paydaysView);
}

function workOut(visit: Visit, choices: Choices) {
  return workOutPayday(readerOf(visit), visit.position, visit.now, choices);
}

/** If a choice is refused, the keeper still gets the form in which to mend it, with her other choices. */
async function workOutForForm(
  visit: Visit,
  choices: Choices,
): Promise<{ payday: NextPayday; refusal: Rejection | undefined }> {
  try {
    return { payday: await workOut(visit, choices), refusal: undefined };
  } catch (refusal) {
    if (!(refusal instanceof Rejection) || refusal.status !== 422) throw refusal;
    const rest = withoutRefused(choices, refusal);
    const payday = rest ? (await workOutForForm(visit, rest)).payday : await workOut(visit, { method: choices.method });
    return { payday, refusal };
  }
}

async function loadPayday(visit: Visit): Promise<RecordedPayday> {
  const tables = await readPaydays(visit);
  const id = visit.params['payday'] ?? '';
  return { ...(tables.payday.get(id) ?? notFound('payday', id)), statements: listStatements(tables, id) };
}

/** For somebody who is no longer a member: the payday as if it had only her statement. @throws Rejection MembersOnly */
async function loadOwnPart(visit: Visit): Promise<RecordedPayday> {
  const { person } = visit.viewer;
  const tables = await visit.read(paydaysView);
  const own = person && scanOwnStatements(tables, person).find(({ payday }) => payday === visit.params['payday']);
  if (!own) throw communityRejections.MembersOnly();
  await visit.read(materialCustodyView);
  const hers = { terms: { ...own.terms, costs: [] }, changes: own.changes, statements: [own], statementCount: 1 };
  return { ...tables.payday.require(own.payday), ...hers, totals: [] };
}

@Controller('paydays')
export class PaydayPages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
  ) {}

  @Page('')
  async list(@Visiting() visit: Visit): Promise<Html> {
    const tables = await readPaydays(visit);
    const page = tables.payday.list({ ...toPageOptions({ after: visit.query['cursor'] }), order: 'newest' });
    const main = PaydaysPage({ visit, page, last: listStandingPaydays(tables).at(-1) });
    return this.pages.show(visit, { title: visit.words.custody.paydays.title, main });
  }

  @Page('next')
  async next(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const last = listStandingPaydays(await readPaydays(visit)).at(-1)?.terms;
    const sales = await visit.read(salesView);
    const choices = readAskedChoices(visit);
    const mayHavePaid = !last && !choices.method && sales.month.list({ limit: 1 }).rows.length > 0;
    if (mayHavePaid && visit.actsAs('keeper') && !visit.refused) return new SeeOther('/paydays/opening');
    const usualCurrency = last?.share?.currency ?? findUsualCurrency(sales) ?? findLocalCurrency(visit) ?? '';
    const preview = await workOutForForm(visit, choices);
    const unconfirmed = await listUnconfirmedEntries(visit, preview.payday.terms);
    const debts = await visit.read(settlementsView);
    const open = listOpenSettlements(debts, preview.payday.settled);
    const settlements = [...listFallenSettlements(debts, last?.until ?? 0, open), ...open];
    const main = NextPaydayPage({ visit, last, unconfirmed, choices, usualCurrency, settlements, ...preview });
    return this.pages.show(visit, { title: visit.words.custody.paydays.next.title, main });
  }

  /** Only amounts that the keeper has seen are recorded. */
  @Form('', 'next')
  @ForLinkedPersons()
  async record(@Acting() acting: Acting, @Visiting() visit: Visit): Promise<SeeOther> {
    const choices = readTypedChoices(visit);
    if (visit.submittedNames.includes('preview') || fingerprintOf(choices) !== visit.submittedField('shown'))
      return new SeeOther(buildHref(visit, '/paydays/next', { ...formatChoices(choices), changed: '' }));
    const command = await toValidatedCommand(RecordPayday, {
      ...defined(choices),
      until: Number(visit.submittedField('until')),
    });
    return this.forms.carryOut(command, acting, ({ id }) => `/paydays/${id}`);
  }

  @Page('next/statements')
  async nextStatements(@Visiting() visit: Visit): Promise<Html> {
    await readPaydays(visit);
    const words = visit.words.custody.paydays;
    const payday = await workOut(visit, readAskedChoices(visit));
    const backHref = buildHref(visit, '/paydays/next', formatChoices(payday.terms));
    const main = await StatementsPage({ visit, payday, backHref, notice: NotRecorded({ visit }) });
    return this.pages.show(visit, { title: words.statement.title, main });
  }

  @Page(':payday')
  async one(@Visiting() visit: Visit): Promise<Html> {
    const payday = await loadPayday(visit);
    const isLatest = listStandingPaydays(await readPaydays(visit)).at(-1)?.key === payday.key;
    const settlements = listSettlementsOf(await visit.read(settlementsView), payday.key);
    return this.pages.show(visit, {
      title: namePayday(visit, payday.terms),
      main: PaydayPage({ visit, payday, isLatest, settlements }),
    });
  }

  @Page(':payday/statements')
  async statements(@Visiting() visit: Visit): Promise<Html> {
    const isMember = readsCommunity(visit.viewer);
    const payday = await (isMember ? loadPayday(visit) : loadOwnPart(visit));
    const notice = PaydayNotice({ visit, payday });
    const backHref = visit.to(isMember ? `/paydays/${payday.key}` : OWN_STATEMENTS_PATH);
    const main = await StatementsPage({ visit, payday, backHref, notice });
    return this.pages.show(visit, { title: visit.words.custody.paydays.statement.title, main });
  }
}
