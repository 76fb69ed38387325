// A container's page: what is inside, what its holder can do with it, and its label.
import type { LotRow } from '#custody';
import { PrintButton } from '#web/kit/print-button.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { PostForm } from '#web/kit/form.tsx';
import { MaterialPatterns, MaterialSwatch } from '#web/kit/material.tsx';
import { linkTo, Phrase } from '#web/kit/phrase.tsx';
import { QrCode } from '#web/kit/qr.tsx';
import { Section } from '#web/kit/section.tsx';
import { possibleDestinations, visiblePlaces } from '../heaps/possible-changes.ts';
import { PlaceField } from '../lots/place-field.tsx';
import { formatLotName, describeMaterialAmount, partyAsObject } from '../lots/naming.ts';
import { RefusalNotice } from '../enforcement/refusal.page.tsx';
import type { RefusalExplained } from '../enforcement/refusal.ts';
import { RefusedLotNotice } from '../enforcement/refused-lot.tsx';
import { OfferContainerForm, OpenContainerOffer, type Handover } from './handover.page.tsx';

interface ContainerPageProps extends Handover {
  /** Ids of the lots whose offer still needs a second person's confirmation. */
  readonly unconfirmed: readonly string[];
  readonly refusal: RefusalExplained | undefined;
  /** The URL in the label's QR code. */
  readonly address: string;
}

const canChangeContainer = ({ holds, row }: ContainerPageProps): boolean => holds && row.offer === null;

function ContainerContents(seen: ContainerPageProps) {
  const { visit, tables, row, lots, unconfirmed } = seen;
  const { containers: words } = visit.words.custody;
  const renderUnpackButton = (some: readonly LotRow[], text: string, label?: string) => (
    <PostForm action={`/containers/${row.key}/unpackings`}>
      {some.map(({ key }) => (
        <input type="hidden" name="lots[]" value={key} />
      ))}
      <button class="btn line" aria-label={label}>
        {text}
      </button>
    </PostForm>
  );
  return (
    <Section title={words.inside}>
      <ul class="news pieces packed-lots">
        {lots.map((lot) => (
          <li>
            <MaterialSwatch code={lot.material} />
            <div>
              <a href={visit.to(`/lots/${lot.key}`)}>{describeMaterialAmount(visit, tables, lot)}</a>
              <span>{formatLotName(visit, lot.key)}</span>
              {unconfirmed.includes(lot.key) && <b>{words.unconfirmed}</b>}
            </div>
            {canChangeContainer(seen) &&
              renderUnpackButton([lot], words.unpack, `${words.unpack}: ${formatLotName(visit, lot.key)}`)}
          </li>
        ))}
      </ul>
      {canChangeContainer(seen) && (
        <div class="acts">
          <ButtonLink variant="secondary" href={`/containers/${row.key}/packings/new`}>
            {words.add}
          </ButtonLink>
          {lots.length > 1 && renderUnpackButton(lots, words.unpackAll)}
        </div>
      )}
    </Section>
  );
}

function MoveForm({ visit, tables, row, lots: [lot] }: ContainerPageProps) {
  const { move: words } = visit.words.custody.containers;
  const reachable = lot
    ? possibleDestinations(visit, tables, lot)
    : visiblePlaces(visit, tables).filter(({ key }) => key !== row.place);
  const places = reachable.map(({ key, name }) => [key, name] as const);
  return (
    <Section title={words.title}>
      <PostForm action={`/containers/${row.key}/moves`}>
        <PlaceField visit={visit} label={words.to} options={places} />
        <div class="acts">
          <button class="btn line">{words.act}</button>
        </div>
      </PostForm>
    </Section>
  );
}

/** The label does not list the contents, so it stays correct when the container is repacked. */
function ContainerLabel({ visit: { words, community }, row, address }: ContainerPageProps) {
  const { label } = words.materials;
  return (
    <Section class="print" title={label.title}>
      <div class="label">
        <QrCode text={address} label={label.code} isLasting />
        <p>
          <b>{row.name}</b>
          {community?.name}
        </p>
      </div>
      <div class="acts">
        <PrintButton text={label.print} />
      </div>
    </Section>
  );
}

export function ContainerPage(seen: ContainerPageProps) {
  const { visit, row, lots, refusal } = seen;
  const { containers: words } = visit.words.custody;
  return (
    <>
      <MaterialPatterns codes={lots.map(({ material }) => material)} />
      <p class="when">
        <a href={visit.to('/containers')}>{words.title}</a>
      </p>
      <h1>
        <Phrase of={words.holds({ link: linkTo(undefined), name: row.name, count: lots.length })} />
      </h1>
      <p class="quote">
        {words.stands({
          place: row.place ? (seen.tables.place.get(row.place)?.name ?? row.location) : visit.name(row.custodian),
          holder: partyAsObject(visit, row.custodian),
        })}
      </p>
      <RefusalNotice visit={visit} refusal={refusal} />
      <RefusedLotNotice visit={visit} />
      <OpenContainerOffer {...seen} />
      <div class="two near container-parts">
        <div>
          {(lots.length > 0 || canChangeContainer(seen)) && <ContainerContents {...seen} />}
          {canChangeContainer(seen) && <MoveForm {...seen} />}
        </div>
        <div>
          <OfferContainerForm {...seen} />
          {!visit.isPast && <ContainerLabel {...seen} />}
        </div>
      </div>
    </>
  );
}
