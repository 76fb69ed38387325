// Offering a container, and answering the offer.
import type { ContainerRow } from '#custody/containers/containers.queries.ts';
import { hasNoAccount, viewerActsFor, type CustodyTables, type LotRow, type TransferRow } from '#custody';
import { ActionButton } from '#web/kit/action-button.tsx';
import { PostForm, Radios, Select } from '#web/kit/form.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { partyRelativeToReader, partyAsObject } from '../lots/naming.ts';
import { onBehalfOf } from '../lots/actions.ts';
import { placeOptions } from '../lots/place-options.ts';
import type { Recipients } from '../lots/recipients.ts';
import { MemberSearch, RecipientField } from '../lots/actions.page.tsx';
import { isKeeper } from '../recorded-handovers/handover-options.ts';

export interface Handover {
  readonly visit: Visit;
  readonly tables: CustodyTables;
  readonly row: ContainerRow;
  readonly lots: readonly LotRow[];
  /** True if the reader acts for the container's custodian and is not viewing the past. */
  readonly holds: boolean;
  /** The open offer for one of the container's lots. All of its lots are offered on the same terms. */
  readonly offer: TransferRow | undefined;
  readonly isConfirmedByOthers: boolean;
  /** Undefined unless the reader can offer the container. */
  readonly recipients: Recipients | undefined;
}

export function OpenContainerOffer({ visit, tables, row, holds, offer, isConfirmedByOthers }: Handover) {
  if (!offer || row.offer === null) return null;
  const { answer, offered } = visit.words.materials;
  const words = visit.words.custody.containers;
  const path = `/containers/${row.key}/offers/${row.offer}`;
  const answers = !visit.isPast && viewerActsFor(visit, offer.to, 'transfers');
  const places = answers ? placeOptions(visit, tables, offer.to) : [];
  return (
    <Section
      class={answers ? 'yours deed' : 'deed'}
      title={answers ? answer.title(partyRelativeToReader(visit, offer.to)) : offered.title}
    >
      <p>
        {offered.text({
          giver: visit.name(offer.offeredBy),
          receiver: partyAsObject(visit, offer.to),
          since: visit.say.dayAndTime(offer.offeredAt),
        })}
      </p>
      <p>{offer.passes === 'custody' ? words.custody : words.ownership}.</p>
      {answers && (
        <PostForm id="accept" action={`${path}/acceptance`} onBehalfOf={onBehalfOf(visit, offer.to)}>
          {places.length > 0 && (
            <Select visit={visit} name="place" label={answer.place} options={[['', words.stays], ...places]} />
          )}
        </PostForm>
      )}
      <div class="acts">
        {answers && (
          <button class="btn" form="accept">
            {words.accept}
          </button>
        )}
        {answers && (
          <ActionButton action={`${path}/refusal`} onBehalfOf={onBehalfOf(visit, offer.to)} variant="secondary">
            {answer.decline}
          </ActionButton>
        )}
        {visit.actsAs('keeper') && hasNoAccount(visit, offer.to) && isConfirmedByOthers && (
          <ActionButton action={`${path}/collection`}>{visit.words.custody.sales.collected.act}</ActionButton>
        )}
        {holds && (
          <ActionButton action={`${path}/withdrawal`} variant="secondary">
            {offered.withdraw}
          </ActionButton>
        )}
      </div>
    </Section>
  );
}

export function OfferContainerForm({ visit, row, lots, recipients }: Handover) {
  if (!recipients) return null;
  const words = visit.words.materials.offer;
  const { containers } = visit.words.custody;
  const passes = [
    ['custody', containers.custody],
    ['ownership-and-custody', containers.ownership],
  ] as const;
  return (
    <Section id="hand-over" title={words.title}>
      <MemberSearch visit={visit} recipients={recipients} action={`/containers/${row.key}#hand-over`} />
      <PostForm action={`/containers/${row.key}/offers`} onBehalfOf={onBehalfOf(visit, row.custodian)}>
        <RecipientField visit={visit} recipients={recipients} />
        {lots.every(({ owner }) => viewerActsFor(visit, owner, 'transfers')) ? (
          <Radios visit={visit} name="passes" label={words.passes} options={passes} required />
        ) : (
          <input type="hidden" name="passes" value="custody" />
        )}
        {isKeeper(visit) && <p class="consequence">{containers.atOnce}</p>}
        <div class="acts">
          <button class="btn">{containers.offer}</button>
        </div>
      </PostForm>
    </Section>
  );
}
