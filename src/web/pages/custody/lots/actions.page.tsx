// Forms for what the reader can do with a lot.
import type { ComponentChildren } from 'preact';
import { registrablePartyKinds } from '#community';
import { compare, quantityOf, type Quantity } from '#kernel';
import { AmountField, formatExactQuantity } from '#web/kit/amount.tsx';
import { BackdateField } from '#web/kit/backdate-field.tsx';
import { humaniseCode } from '#web/kit/clause.ts';
import { ExpulsionLinks } from '#web/kit/expelled.tsx';
import { Field, NEW_OPTION, PostForm, Select } from '#web/kit/form.tsx';
import { NameQuestion } from '#web/kit/name-question.tsx';
import { Section } from '#web/kit/section.tsx';
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import { WithoutSignIn } from '#web/kit/without-sign-in.tsx';
import { offerExpiryOptions, onBehalfOf, type LotActionData } from './actions.ts';
import { AwaitedSecond, offersPathOf, OwnershipField, type Props } from './answers.page.tsx';
import { MoreToComeField, type NextLoad } from '../handovers/requested-loads.tsx';
import { partyRelativeToReader, partyAsObject } from './naming.ts';
import type { Recipients } from './recipients.ts';

/** Shows an open offer that someone other than the reader has to answer. */
function PendingOffer({ visit, row, actions: { permissions, offer, missing } }: Props) {
  const { say } = visit;
  const { offered: words, answer } = visit.words.materials;
  if (!offer || permissions.answer.may) return null;
  const seconds = offer.confirmedBy.map((person) => visit.name(person));
  return (
    <Section title={words.title}>
      <p>
        {words.text({
          giver: visit.name(offer.offeredBy),
          receiver: partyAsObject(visit, offer.to),
          since: say.dayAndTime(offer.offeredAt),
        })}
        {offer.expiresAt !== null && ` ${answer.until({ when: visit.formatDeadline(offer.expiresAt) })}`}
      </p>
      {seconds.length > 0 && <p>{words.confirmed({ who: say.list(seconds) })}</p>}
      <AwaitedSecond visit={visit} missing={missing} />
      {permissions.withdraw.may && (
        <PostForm
          action={`${offersPathOf(row, offer.key)}/withdrawal`}
          onBehalfOf={onBehalfOf(visit, permissions.withdraw.as)}
        >
          <div class="acts">
            <button class="btn line">{words.withdraw}</button>
          </div>
        </PostForm>
      )}
    </Section>
  );
}

function InTrustNotice({ visit, row, actions: { permissions } }: Props) {
  if (permissions.offer.may || permissions.offer.why !== 'HeldInTrust') return null;
  return (
    <section>
      <p>{visit.words.materials.offer.inTrust({ who: visit.name(row.inTrustFor ?? '') })}</p>
    </section>
  );
}

interface RecipientProps {
  readonly visit: Visit;
  readonly recipients: Recipients | undefined;
}

/** Narrows the list of recipients, if there are too many members to list. */
export function MemberSearch({ visit, recipients, action }: RecipientProps & { readonly action: string }) {
  const { offer: words } = visit.words.materials;
  if (!recipients?.areMany) return null;
  return (
    <form class="seek" action={action}>
      <div class="field">
        <label for="member">{words.name}</label>
        <span class="hint" id="member-hint">
          {words.nameHint}
        </span>
        <input class="f" id="member" name="member" value={visit.query['member']} aria-describedby="member-hint" />
      </div>
      <button class="btn line">{words.find}</button>
    </form>
  );
}

export function RecipientField({ visit, recipients }: RecipientProps) {
  const { offer: words } = visit.words.materials;
  const chosen = visit.refused?.typed.get('to');
  const mayAdd = registrablePartyKinds(visit.viewer.roles).includes('external');
  return (
    <>
      <div class="or-new">
        <div class="field">
          <label for="to">{words.to}</label>
          <select class="f" id="to" name="to" required>
            <option value="">{words.choose}</option>
            {recipients?.groups.map(({ label, recipients: some }) => (
              <optgroup label={label}>
                {some.map(({ id, name }) => (
                  <option value={id} selected={id === chosen}>
                    {name}
                  </option>
                ))}
              </optgroup>
            ))}
            {mayAdd && (
              <option value={NEW_OPTION} selected={chosen === NEW_OPTION}>
                {words.newParty}
              </option>
            )}
          </select>
        </div>
        <Field visit={visit} name="newParty" label={words.newName} publicWhen="party" autocomplete="off" />
      </div>
      <NameQuestion visit={visit} />
      <ExpulsionLinks visit={visit} />
      <WithoutSignIn visit={visit} need="receiving" />
    </>
  );
}

/** Asks how much of a lot goes. A single piece can only go whole, so there is nothing to ask. */
export function LoadAmountField({
  held,
  ...field
}: {
  readonly visit: Visit;
  readonly label: string;
  readonly held: Quantity;
  readonly value?: string | undefined;
}) {
  const { visit } = field;
  if (held.unit === 'H87' && held.amount === '1') return null;
  const hint = visit.words.custody.handovers.offer.amountHint({ amount: formatExactQuantity(visit, held) });
  return <AmountField {...field} name="amount" hint={hint} unit={held.unit} />;
}

export function OfferLotForm({
  visit,
  row,
  actions,
  request,
  wanted,
  foreseen,
}: Props & Partial<NextLoad> & { readonly foreseen: ComponentChildren }) {
  const { say } = visit;
  const words = visit.words.materials.offer;
  const load = visit.words.custody.handovers.offer;
  const held = quantityOf(row);
  const { permissions, recipients, purposes } = actions;
  if (!permissions.offer.may) return null;
  return (
    <Section title={words.title}>
      <p class="soft">{words.as(partyRelativeToReader(visit, permissions.offer.as))}</p>
      {!request && <MemberSearch visit={visit} recipients={recipients} action={`/lots/${row.key}/handover`} />}
      <PostForm action={`/lots/${row.key}/handover`} onBehalfOf={onBehalfOf(visit, permissions.offer.as)}>
        {request ? (
          <>
            <input type="hidden" name="to" value={request.party} />
            <input type="hidden" name="request" value={request.key} />
          </>
        ) : (
          <RecipientField visit={visit} recipients={recipients} />
        )}
        {foreseen}
        <input type="hidden" name="unit" value={held.unit} />
        <LoadAmountField
          visit={visit}
          label={load.amount}
          held={held}
          value={wanted && compare(wanted, held) < 0 ? wanted.amount : undefined}
        />
        {request && <MoreToComeField visit={visit} held={held} wanted={wanted} />}
        <OwnershipField visit={visit} row={row} owned={permissions.offer.owned} id="offer" />
        {purposes.length > 0 && (
          <Select
            visit={visit}
            name="purpose"
            label={words.purpose}
            options={[['', words.noPurpose], ...purposes.map((code) => [code, humaniseCode(code)] as const)]}
          />
        )}
        <Select
          visit={visit}
          name="expiresAt"
          label={words.expires}
          options={[
            ['', words.never],
            ...offerExpiryOptions(visit).map((at) => [at, words.until({ when: say.end.moment(at) })] as const),
          ]}
        />
        <BackdateField visit={visit} summary={load.earlier} label={load.when} />
        <div class="acts">
          <button class="btn">{words.act}</button>
        </div>
        <p class="soft">{words.note}</p>
      </PostForm>
    </Section>
  );
}

interface AskProps {
  readonly visit: Visit;
  readonly action: string;
  readonly as: readonly string[];
  readonly children?: ComponentChildren;
}

export function RequestForm({ visit, action, as, children }: AskProps) {
  const { ask: words } = visit.words.materials;
  const [only, ...others] = as;
  return (
    <PostForm action={action} onBehalfOf={others.length > 0 ? undefined : only}>
      {others.length > 0 ? (
        <Select visit={visit} name="party" label={words.as} options={as.map((party) => [party, visit.name(party)])} />
      ) : (
        <>
          <p class="soft">{words.asParty({ name: visit.name(only ?? '') })}</p>
          <input type="hidden" name="party" value={only} />
        </>
      )}
      {children}
      <Field visit={visit} name="purpose" label={words.purpose} rows={2} required />
      <div class="acts">
        <button class="btn">{words.act}</button>
      </div>
      <p class="soft">{words.note}</p>
    </PostForm>
  );
}

/** The request form for a party's representative who has scanned a lot's label but may not see the lot itself. */
export function RequestLotSection({
  visit,
  lot,
  actions: { permissions, requests },
}: {
  readonly visit: Visit;
  readonly lot: string;
  readonly actions: LotActionData;
}) {
  const { ask: words } = visit.words.materials;
  if (permissions.ask.may)
    return (
      <Section title={words.title}>
        <RequestForm visit={visit} action={`/lots/${lot}/requests`} as={permissions.ask.as} />
      </Section>
    );
  const own = requests.find(({ party }) => visit.viewer.parties.includes(party));
  return own ? (
    <Section title={words.title}>
      <p>{words.already}</p>
      <p>
        <a href={`/requests/${own.key}`}>{words.request}</a>
      </p>
    </Section>
  ) : null;
}

/** The request form, collapsed: members who act for one of our facilities have other ways to get the lot. */
function CollapsedRequestForm({ visit, row, actions: { permissions } }: Props) {
  const { ask: words } = visit.words.materials;
  if (!permissions.ask.may || permissions.reply.may) return null;
  return (
    <section class="fold">
      <details open={visit.refused?.typed.has('purpose')}>
        <summary>{words.title}</summary>
        <RequestForm visit={visit} action={`/lots/${row.key}/requests`} as={permissions.ask.as} />
      </details>
    </section>
  );
}

/** Lists the other parties' requests for this lot. */
function OtherRequests({ visit, actions: { permissions, requests } }: Pick<Props, 'visit' | 'actions'>) {
  const { say } = visit;
  const { requested } = visit.words.materials;
  if (permissions.reply.may || requests.length === 0) return null;
  return (
    <Section title={requested.others}>
      <ul class="news">
        {requests.map(({ key, party, purpose, requestedAt }) => (
          <li>
            <a href={visit.to(`/requests/${key}`)}>{visit.name(party)}</a>{' '}
            {requested.since({ day: say.day(requestedAt) })}
            <UserText as="span">{visit.words.materials.quoted({ text: purpose })}</UserText>
          </li>
        ))}
      </ul>
    </Section>
  );
}

function RelinquishForm({ visit, row, actions: { permissions } }: Props) {
  const { giveUp: words } = visit.words.materials;
  if (!permissions.giveUp.may) return null;
  return (
    <section class="fold">
      <details>
        <summary>{words.title}</summary>
        <p>{words.text}</p>
        <PostForm action={`/lots/${row.key}/relinquishment`}>
          <div class="acts">
            <button class="btn line">{words.act}</button>
          </div>
        </PostForm>
      </details>
    </section>
  );
}

/** The optional actions on a lot, shown beside the main content. */
export const LotActions = ({ hasOwnAnswer, ...props }: Props & { readonly hasOwnAnswer: boolean }) => (
  <>
    {(!hasOwnAnswer || props.actions.missing.length > 0) && <PendingOffer {...props} />}
    <InTrustNotice {...props} />
    <OtherRequests {...props} />
    <CollapsedRequestForm {...props} />
    <RelinquishForm {...props} />
  </>
);
