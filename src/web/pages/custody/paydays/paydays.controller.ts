// The pages of paydays: their list, the next one, a recorded one, and the statements.
import { Controller } from '@nestjs/common';
import { assertMembersOnly } from '#community';
import { salesView, materialCustodyView } from '#custody';
import { workOutPayday, type Choices, type ReadView } from '#custody/paydays/next-payday.ts';
import { RecordPayday } from '#custody/paydays/payday.commands.ts';
import { SHARING_METHODS } from '#custody/paydays/payday.events.ts';
import { formatChoices, parseChoices } from '#custody/paydays/paydays.schemas.ts';
import { listStandingPaydays, listStatements, paydaysView } from '#custody/paydays/paydays.view.ts';
import { Acting, ForLinkedPersons, notFound, SeeOther, toValidatedCommand, type Html } from '#http';
import { defined, Rejection } from '#kernel';
import { toPageOptions } from '#runtime';
import { Forms } from '#web/forms.ts';
import { parseChoice } from '#web/kit/query.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { buildHref } from '../ledger/links.tsx';
import { findLocalCurrency, findUsualCurrency } from '../trade/currencies.ts';
import { fingerprintOf, readTypedChoices } from './choices.form.ts';
import { listUnconfirmedEntries } from './in-doubt.tsx';
import { NextPaydayPage, NotRecorded } from './next.page.tsx';
import { PaydayNotice, PaydayPage, PaydaysPage, type RecordedPayday } from './payday.page.tsx';
import { StatementsPage } from './statements.page.tsx';
import { namePayday } from './wording.ts';

async function readPaydays(visit: Visit) {
  assertMembersOnly(visit.viewer);
  // For the materials' names.
  await visit.read(materialCustodyView);
  return visit.read(paydaysView);
}

const readAskedChoices = (visit: Visit): Choices =>
  parseChoices({ ...visit.query, method: parseChoice(visit, 'method', SHARING_METHODS) });

function workOut(visit: Visit, choices: Choices) {
  const read: ReadView = (view, position) => visit.atPosition(position).read(view);
  return workOutPayday(read, visit.position, visit.now, choices);
}

/** If the choices are refused, the keeper still gets the form in which to mend them. */
async function workOutForForm(visit: Visit, choices: Choices) {
  try {
    return { payday: await workOut(visit, choices), refusal: undefined };
  } catch (refusal) {
    if (!(refusal instanceof Rejection) || refusal.status !== 422) throw refusal;
    return { payday: await workOut(visit, { method: choices.method }), refusal };
  }
}

async function loadPayday(visit: Visit): Promise<RecordedPayday> {
  const tables = await readPaydays(visit);
  const id = visit.params['payday'] ?? '';
  return { ...(tables.payday.get(id) ?? notFound('payday', id)), statements: listStatements(tables, id) };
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
    const unconfirmed = await listUnconfirmedEntries(visit);
    const worked = await workOutForForm(visit, choices);
    const main = NextPaydayPage({ visit, last, unconfirmed, choices, usualCurrency, ...worked });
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
    return this.pages.show(visit, {
      title: namePayday(visit, payday.terms),
      main: PaydayPage({ visit, payday, isLatest }),
    });
  }

  @Page(':payday/statements')
  async statements(@Visiting() visit: Visit): Promise<Html> {
    const payday = await loadPayday(visit);
    const notice = PaydayNotice({ visit, payday });
    const main = await StatementsPage({ visit, payday, backHref: visit.to(`/paydays/${payday.key}`), notice });
    return this.pages.show(visit, { title: visit.words.custody.paydays.statement.title, main });
  }
}
