// The forms that state what was paid before the first payday, and that strike one out.
import { assertMembersOnly } from '#community';
import { settlementsView } from '#custody/paydays/debts/settlements.view.ts';
import { OpenPaydays, StrikeOutPayday } from '#custody/paydays/payday.commands.ts';
import { paydaysView } from '#custody/paydays/paydays.view.ts';
import { notFound } from '#http';
import { FIRST_DAY } from '#kernel';
import { commandForm } from '#web/command-form/command-form.ts';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { namePayday } from './wording.ts';
import { dayKind } from '#web/command-form/fields.tsx';

export const openingForm = commandForm(OpenPaydays, {
  path: 'paydays/opening',
  subject(visit) {
    assertMembersOnly(visit.viewer);
    const { title, opening } = visit.words.custody.paydays;
    const details = (
      <p>
        <ButtonLink variant="secondary" href="/paydays/next?method=sold">
          {opening.never}
        </ButtonLink>
      </p>
    );
    return { title, href: '/paydays', details };
  },
  text: (words) => words.custody.paydays.opening,
  lists: { paidUntil: dayKind },
  sample: () => ({ paidUntil: FIRST_DAY, method: 'sold' as const }),
  next: () => '/paydays/next',
});

export const strikeOutForm = commandForm(StrikeOutPayday, {
  path: 'paydays/:payday/cancellation',
  async subject(visit) {
    assertMembersOnly(visit.viewer);
    const id = visit.params['payday'] ?? '';
    const { terms } = (await visit.read(paydaysView)).payday.get(id) ?? notFound('payday', id);
    const hasSettlements = (await visit.read(settlementsView)).payday.get(id) !== undefined;
    const details = hasSettlements && <p class="wait">{visit.words.custody.paydays.debts.fallWithPayday}</p>;
    return { title: namePayday(visit, terms), href: `/paydays/${id}`, details };
  },
  text: (words) => words.custody.paydays.strikeOut,
});
