// Forms that answer an offer or a request. They are yellow, and come first on the page.
import type { ComponentChildren } from 'preact';
import { hasNoAccount, type LotRow, type RequestRow } from '#custody';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { PostForm } from '#web/kit/form.tsx';
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import { sellPathOf } from '../trade/lines.form.ts';
import { onBehalfOf, type LotActionData } from './actions.ts';
import { describeOwner, partyAsObject, partyRelativeToReader } from './naming.ts';
import { isCommunityOrFacility, isKeeper } from '../recorded-handovers/handover-options.ts';
import type { LotParts } from './custody-pages.ts';

export interface Props {
  readonly visit: Visit;
  readonly row: LotRow;
  readonly actions: LotActionData;
}

export const offersPathOf = (row: Pick<LotRow, 'key'>, transfer?: string): string =>
  `/lots/${row.key}/offers${transfer === undefined ? '' : `/${transfer}`}`;

export const ActionPanel = ({ title, children }: { readonly title: string; readonly children: ComponentChildren }) => (
  <div class="yours deed">
    <h2>{title}</h2>
    {children}
  </div>
);

/** Says whose confirmation an offer still lacks. */
export function AwaitedSecond({ visit, missing }: Pick<Props, 'visit'> & Pick<LotActionData, 'missing'>) {
  const roles = missing.map((role) => visit.words.clauses.roles[role]);
  return roles.length === 0 ? null : (
    <p>
      <b>{visit.words.materials.answer.second({ role: visit.say.list(roles, 'disjunction') })}</b>
    </p>
  );
}

function AnswerOfferForm({ visit, row, actions: { permissions, offer } }: Props) {
  const words = visit.words.materials.answer;
  if (!permissions.answer.may || !offer) return null;
  const { as, missing } = permissions.answer;
  const to = offersPathOf(row, offer.key);
  return (
    <ActionPanel title={words.title(partyRelativeToReader(visit, as))}>
      <p>
        {words.terms({
          giver: visit.name(offer.from === offer.to ? offer.owner : offer.from),
          isGiven: offer.passes !== 'custody',
          ...describeOwner(visit, offer.owner),
        })}
        {offer.expiresAt !== null && ` ${words.until({ when: visit.formatDeadline(offer.expiresAt) })}`}
      </p>
      <AwaitedSecond visit={visit} missing={missing} />
      <PostForm action={`${to}/refusal`} onBehalfOf={onBehalfOf(visit, as)}>
        <div class="acts">
          {missing.length === 0 && (
            <ButtonLink href={`/transfers/${offer.key}/arrival`}>
              {visit.words.custody.handovers.arrival.open}
            </ButtonLink>
          )}
          <button class="btn line">{words.decline}</button>
        </div>
      </PostForm>
    </ActionPanel>
  );
}

/** Lets a keeper record a collection by a buyer without an account, whose offer would otherwise stay open for ever. */
function CollectionForm({ visit, row, actions: { offer, missing } }: Props) {
  const { collected: words } = visit.words.custody.sales;
  if (!offer || missing.length > 0 || row.container !== null || !hasNoAccount(visit, offer.to)) return null;
  const buyer = visit.name(offer.to);
  if (!isKeeper(visit)) return <p class="quote">{words.askKeeper({ buyer })}</p>;
  return (
    <ActionPanel title={words.title({ buyer })}>
      <p>{words.text}</p>
      <PostForm action={`${offersPathOf(row, offer.key)}/collection`}>
        <div class="acts">
          <button class="btn">{words.act}</button>
        </div>
      </PostForm>
    </ActionPanel>
  );
}

function ConfirmOfferForm({ visit, row, actions: { permissions, offer } }: Props) {
  const { confirm: words } = visit.words.materials;
  if (!permissions.confirm.may || !offer) return null;
  return (
    <ActionPanel title={words.title}>
      <p>
        {words.text({ giver: visit.name(offer.offeredBy), receiver: partyAsObject(visit, offer.to) })}
        {offer.enteredBy !== null &&
          [offer.from, offer.to].some((side) => hasNoAccount(visit, side)) &&
          ` ${visit.words.custody.sales.completes}`}
      </p>
      <PostForm action={`${offersPathOf(row, offer.key)}/confirmation`}>
        <div class="acts">
          <button class="btn">{words.act}</button>
        </div>
      </PostForm>
    </ActionPanel>
  );
}

/**
 * Asks whether ownership passes along with custody, if the reader may pass ownership. Neither option is preselected,
 * because a mistake is hard to undo.
 */
export function OwnershipField({
  visit,
  row,
  owned,
  id,
}: {
  readonly visit: Visit;
  readonly row: LotRow;
  readonly owned: boolean;
  readonly id: string;
}) {
  const { offer: words } = visit.words.materials;
  if (!owned)
    return (
      <>
        <input type="hidden" name="passes" value="custody" />
        <p class="soft load-note">{words.custodyOnly}</p>
      </>
    );
  const chosen = visit.refused?.typed.get('passes');
  return (
    <fieldset class="field">
      <legend>{words.passes}</legend>
      {(['custody', 'ownership-and-custody'] as const).map((passes) => (
        <label class="tick-box" for={`${id}-${passes}`}>
          <input
            type="radio"
            id={`${id}-${passes}`}
            name="passes"
            value={passes}
            checked={passes === chosen}
            required
          />
          {passes === 'custody' ? words.custody(describeOwner(visit, row.owner)) : words.ownership}
        </label>
      ))}
    </fieldset>
  );
}

/**
 * Lets the reader answer a request with an offer or a refusal. Set `isAlone` if the page already shows who is asking
 * and why.
 */
export function AnswerRequestForm({
  visit,
  row,
  actions: { permissions, closed },
  request,
  isAlone = false,
}: Props & { readonly request: RequestRow; readonly isAlone?: boolean }) {
  const { requested: words, offer } = visit.words.materials;
  if (!permissions.reply.may) return null;
  const { as } = permissions.reply;
  const party = visit.name(request.party);
  const forbidden = closed.get(request.party);
  const id = `r-${request.key}`;
  const offers = permissions.offer.may && forbidden === undefined;
  const isOurs = isCommunityOrFacility(visit, row.owner);
  return (
    <ActionPanel title={isAlone ? words.answer : words.title({ party })}>
      {!isAlone && <UserText>{visit.words.materials.quoted({ text: request.purpose })}</UserText>}
      {forbidden !== undefined && (
        <p>
          <b>{offer.closed({ title: forbidden })}.</b>
        </p>
      )}
      {forbidden === undefined && !permissions.offer.may && (
        <p>{row.offeredTo === null ? words.notOnHand({ isEmpty: row.amount === '0' }) : words.taken}</p>
      )}
      {permissions.offer.may && offers && (
        <PostForm id={id} action={offersPathOf(row)} onBehalfOf={onBehalfOf(visit, as)}>
          <input type="hidden" name="to" value={request.party} />
          <input type="hidden" name="request" value={request.key} />
          <OwnershipField visit={visit} row={row} owned={permissions.offer.owned} id={id} />
        </PostForm>
      )}
      <PostForm id={`${id}-no`} action={`/requests/${request.key}/refusal`} onBehalfOf={onBehalfOf(visit, as)}>
        <></>
      </PostForm>
      <div class="acts">
        {offers && isOurs && (
          <ButtonLink href={sellPathOf(request.party, row.key)}>{visit.words.custody.trade.sell.forRequest}</ButtonLink>
        )}
        {offers && (
          <button class={isOurs ? 'btn line' : 'btn'} form={id}>
            {words.offer({ party })}
          </button>
        )}
        {offers && (
          <ButtonLink variant="secondary" href={`/lots/${row.key}/handover?request=${request.key}`}>
            {visit.words.custody.handovers.offer.part}
          </ButtonLink>
        )}
        <button class="btn line" form={`${id}-no`}>
          {words.decline}
        </button>
      </div>
    </ActionPanel>
  );
}

/** The offers and requests that await the reader's answer, shown at the top of the page. */
export function PendingAnswers({ parts, ...props }: Props & { readonly parts: readonly LotParts[] }) {
  const {
    actions: { requests },
  } = props;
  const isPartOfSale = parts.some((part) => part.isPartOfSale);
  return (
    <>
      {!parts.some(({ answersOffer }) => answersOffer) && <AnswerOfferForm {...props} />}
      {!isPartOfSale && <ConfirmOfferForm {...props} />}
      {!isPartOfSale && <CollectionForm {...props} />}
      {requests
        .filter(({ state }) => state === 'open')
        .map((request) => (
          <AnswerRequestForm {...props} request={request} />
        ))}
    </>
  );
}
