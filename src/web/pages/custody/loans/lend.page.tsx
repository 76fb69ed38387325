// The form for lending all or part of a lot.
import { BackdateField } from '#web/kit/backdate-field.tsx';
import { Field, PostForm } from '#web/kit/form.tsx';
import { onBehalfOf, type LotActionData } from '../lots/actions.ts';
import { MemberSearch, RecipientField } from '../lots/actions.page.tsx';
import type { Recipients } from '../lots/recipients.ts';
import { LotFormLayout, SubmitWithNote, type LotFormProps } from '../recorded-handovers/lot-form.tsx';
import { LoanAmountField } from './amount-field.tsx';

/** Members first, since they borrow most. The owner cannot borrow. */
function listBorrowers({ row }: LotFormProps, { groups, areMany }: Recipients): Recipients {
  return {
    areMany,
    groups: [...groups.filter(({ isMembers }) => isMembers), ...groups.filter(({ isMembers }) => !isMembers)]
      .map((group) => ({ ...group, recipients: group.recipients.filter(({ id }) => id !== row.owner) }))
      .filter(({ recipients }) => recipients.length > 0),
  };
}

export function LendPage(seen: LotFormProps & { readonly actions: LotActionData | undefined }) {
  const { visit, row, actions } = seen;
  const { lend: words } = visit.words.custody.loans;
  const action = `/lots/${row.key}/loan`;
  const recipients = actions?.recipients && listBorrowers(seen, actions.recipients);
  return (
    <LotFormLayout
      {...seen}
      title={words.title}
      labels={{ amount: words.amount, until: words.until, when: words.when }}
    >
      <MemberSearch visit={visit} recipients={recipients} action={action} />
      {recipients && (
        <PostForm action={action} onBehalfOf={onBehalfOf(visit, row.custodian)}>
          <RecipientField visit={visit} recipients={recipients} />
          <LoanAmountField visit={visit} row={row} label={words.amount} />
          <Field visit={visit} name="until" type="date" label={words.until} hint={words.untilHint} />
          <BackdateField visit={visit} summary={words.earlier} label={words.when} />
          <SubmitWithNote {...seen} text={words.act} note={words.note} />
        </PostForm>
      )}
    </LotFormLayout>
  );
}
