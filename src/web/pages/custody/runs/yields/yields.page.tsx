import type { VNode } from 'preact';
import type { LotRow } from '#custody';
import type { Delivery, YieldShare } from '#custody/runs/yields/yields.queries.ts';
import { isPositive, isUuid, massOf, quantityOf, readsCommunity } from '#kernel';
import type { Page } from '#runtime';
import { AmountField } from '#web/kit/amount.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { formatDuration, humaniseCode, formatPercentOrFraction } from '#web/kit/clause.ts';
import { PostForm, Select } from '#web/kit/form.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { formatLotName, describeMaterialAmount } from '#web/pages/custody/lots/naming.ts';
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { mayMoveMaterialFor } from '../permissions.ts';
import { describeAmounts, MassBar, materialName, type ProductionPageProps } from '../shared.tsx';

interface YieldsPageProps extends ProductionPageProps {
  readonly shares: readonly YieldShare[];
}

interface AccountPageProps extends YieldsPageProps {
  readonly account: string;
  readonly deliveries: Page<Delivery>;
  /** The parties that can receive material allocated to a purpose. */
  readonly recipients: readonly (readonly [id: string, name: string])[];
  readonly refusal: VNode | null;
}

export const accountName = (visit: Visit, account: string): string =>
  isUuid(account) ? visit.name(account) : humaniseCode(account).replace(/^./, (letter) => letter.toUpperCase());

function ShareProgress({ visit, share }: { readonly visit: Visit; readonly share: YieldShare }) {
  const words = visit.words.custody.runs.yields;
  return (
    <>
      <MassBar
        whole={share.due}
        segments={[
          { mass: share.delivered, class: 'f-verdigris' },
          { mass: share.claimed, class: 'f-lichen' },
        ]}
      />
      <dl class="key">
        {(['delivered', 'claimed', 'left'] as const).map((part) => (
          <div>
            <dt>{words[part]}</dt>
            <dd>{visit.formatQuantity(share[part])}</dd>
          </div>
        ))}
        <div>
          <dt>{words.due({ fraction: formatPercentOrFraction(visit, share.share) })}</dt>
          <dd>{visit.formatQuantity(share.due)}</dd>
        </div>
      </dl>
    </>
  );
}

/** Shows the materials that an allocation clause divides among recipients, and their total amount. */
function AllocationPoolHeading({
  share: { materials, yielded, days, protocol, title },
  ...seen
}: ProductionPageProps & { readonly share: YieldShare }) {
  const { visit } = seen;
  const words = visit.words.custody.runs.yields;
  return (
    <>
      <h2>
        {materials === 'all' ? words.everything : visit.say.list(materials.map((code) => materialName(seen, code)))}
      </h2>
      <p class="soft">
        {words.pool({ mass: visit.formatQuantity(yielded), period: formatDuration(visit, { days }) })}{' '}
        <a href={visit.to(`/protocols/${protocol}`)}>{title}</a>
      </p>
    </>
  );
}

export function YieldsPage(seen: YieldsPageProps) {
  const { visit, shares } = seen;
  const words = visit.words.custody.runs.yields;
  const sharesUnderSameClause = ({ protocol, clause }: YieldShare) =>
    shares.filter((share) => share.protocol === protocol && share.clause === clause);
  const { member } = visit.viewer;
  const propose = <ButtonLink href="/proposals/new?rule=allocation">{words.propose}</ButtonLink>;
  if (shares.length === 0)
    return (
      <Headline actions={member && !visit.isPast && propose}>
        {readsCommunity(visit.viewer) ? words.none : visit.words.custody.runs.membersOnly}
      </Headline>
    );
  return (
    <>
      <Headline>
        {words.title}: <b>{words.headline}</b>
      </Headline>
      {shares
        .filter((share) => sharesUnderSameClause(share)[0] === share)
        .map((first) => (
          <section class="lead yield-shares">
            <AllocationPoolHeading {...seen} share={first} />
            {sharesUnderSameClause(first).map((share) => (
              <>
                <h3>
                  <a href={visit.to(`/yields/${share.account}`)}>{accountName(visit, share.account)}</a>
                </h3>
                <ShareProgress visit={visit} share={share} />
              </>
            ))}
          </section>
        ))}
    </>
  );
}

/** The community's lots that could be used to deliver what this account has not yet received of its allocation. */
function listDeliverableLots({ visit, custody, shares }: AccountPageProps): LotRow[] {
  if (!readsCommunity(visit.viewer) || !visit.community) return [];
  const owner = visit.community.community;
  const open = shares.filter(({ left }) => isPositive(left)).map(({ materials }) => materials);
  const filters = open.includes('all')
    ? [{ owner }]
    : [...new Set(open.flat())].map((material) => ({ owner, material }));
  return filters
    .flatMap((where) => custody.lot.find({ where, limit: 30 }).rows)
    .filter((lot) => lot.transfer === null && lot.container === null && massOf(quantityOf(lot)));
}

function ClaimForm(seen: AccountPageProps) {
  const { visit, custody, account } = seen;
  const { yields: words, fields } = visit.words.custody.runs;
  const lots = listDeliverableLots(seen);
  const inHand = lots.filter(
    ({ owner, custodian }) => mayMoveMaterialFor(visit, owner) && mayMoveMaterialFor(visit, custodian),
  );
  const formatLotOption = (lot: LotRow) =>
    `${describeMaterialAmount(visit, custody, lot)}, ${formatLotName(visit, lot.key)}`;
  if (lots.length === 0) return null;
  return inHand.length === 0 ? (
    <Section title={words.available}>
      <p class="quote">{words.availableHint}</p>
      <ul class="news">
        {lots.map((lot) => (
          <li>
            <a href={visit.to(`/lots/${lot.key}`)}>{formatLotOption(lot)}</a>
            <span>{visit.name(lot.custodian)}</span>
          </li>
        ))}
      </ul>
    </Section>
  ) : (
    <Section title={words.claim}>
      <PostForm action={`/yields/${account}/claims`}>
        <Select
          visit={visit}
          name="lot"
          label={fields.lot}
          options={inHand.map((lot) => [lot.key, formatLotOption(lot)])}
        />
        <AmountField visit={visit} name="amount" label={fields.amount} unit="KGM" required />
        {isUuid(account) ? (
          <input type="hidden" name="to" value={account} />
        ) : (
          <Select
            visit={visit}
            name="to"
            label={fields.to}
            options={[['', visit.words.custody.runs.form.choose], ...seen.recipients]}
          />
        )}
        <div class="acts">
          <button class="btn">{words.offer}</button>
        </div>
        <p class="quote">{words.claimHint}</p>
      </PostForm>
    </Section>
  );
}

export function AccountPage(seen: AccountPageProps) {
  const { visit, account, shares, deliveries, refusal } = seen;
  const words = visit.words.custody.runs.yields;
  return (
    <>
      <p class="when">
        <a href={visit.to('/yields')}>{words.title}</a>
      </p>
      <h1>
        {words.account}: <b>{accountName(visit, account)}</b>
      </h1>
      {refusal}
      {shares.length === 0 && (
        <p class="big">{readsCommunity(visit.viewer) ? words.noShare : visit.words.custody.runs.membersOnly}</p>
      )}
      {shares.map((share) => (
        <section class="lead">
          <AllocationPoolHeading {...seen} share={share} />
          <ShareProgress visit={visit} share={share} />
        </section>
      ))}
      <div class="lead halves">
        {(deliveries.rows.length > 0 || deliveries.next !== undefined) && (
          <Section title={words.deliveries}>
            <List>
              {deliveries.rows.map((delivery) => (
                <ListItem
                  href={visit.to(`/lots/${delivery.lot}`)}
                  title={describeAmounts(seen, [delivery])}
                  detail={`${words[delivery.state]} · ${visit.say.dayAndTime(delivery.at)}`}
                />
              ))}
            </List>
            <Pager visit={visit} next={deliveries.next} label={visit.words.custody.runs.older} />
          </Section>
        )}
        <ClaimForm {...seen} />
      </div>
    </>
  );
}
