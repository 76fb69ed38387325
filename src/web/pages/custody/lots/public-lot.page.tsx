// The page for somebody who scans a label but may not see the lot. It says who owns the lot and whom to contact.
import type { LinkRow, PublicLotFacts } from '#custody';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import type { Visit } from '#web/visit.ts';
import type { LotActionData } from './actions.ts';
import { RequestLotSection } from './actions.page.tsx';
import type { RefusalExplained } from '../enforcement/refusal.ts';
import { RefusalNotice, RefusedByRulePage } from '../enforcement/refusal.page.tsx';

export interface PublicLotPageProps {
  readonly visit: Visit;
  readonly lot: string;
  readonly told: PublicLotFacts;
  readonly actions: LotActionData | undefined;
  readonly refusal: RefusalExplained | undefined;
}

export function PublicLotPage({ visit, lot, told, actions, refusal }: PublicLotPageProps) {
  const { community } = visit;
  const { materials } = visit.words;
  const name = community?.name ?? '';
  const holder = visit.nameOf(told.custodian) && visit.capitalisedName(told.custodian);
  const form = actions && <RequestLotSection visit={visit} lot={lot} actions={actions} />;
  if (refusal)
    return (
      <RefusedByRulePage visit={visit} refusal={refusal}>
        {form}
      </RefusedByRulePage>
    );
  return (
    <>
      <Headline detail={materials.told.holder({ holder: holder === name ? undefined : holder, community: name })}>
        <Phrase of={materials.told.title({ owner: visit.nameOf(told.owner), community: name })} />
      </Headline>
      <RefusalNotice visit={visit} refusal={refusal} />
      {form && <div class="lead slim">{form}</div>}
    </>
  );
}

/** Shown when viewing a moment before the lot was taken in. */
export function LotNotYetTakenInPage({ visit, intake }: { readonly visit: Visit; readonly intake: LinkRow }) {
  const { lot } = visit.words.materials;
  return (
    <Headline actions={<ButtonLink href={`${visit.path}?asOf=${intake.since}`}>{lot.first}</ButtonLink>}>
      {lot.notYet}
    </Headline>
  );
}
