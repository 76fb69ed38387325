// The list of materials with their CO₂e factors.
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { More } from '#web/kit/more.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { SpreadsheetLink } from '#web/kit/spreadsheet-link.tsx';
import type { Visit } from '#web/visit.ts';
import type { FigureUnit } from '#custody/ledger/figures.ts';
import type { Factor } from '#custody/factors/factors.view.ts';
import { describeFactor, nameInLink, NEW_FACTOR } from './factors.ts';

/** A material has a line for each unit that needs a factor, or has one. */
interface Line {
  readonly material: string;
  readonly name: string;
  readonly unit: FigureUnit;
  readonly factors: readonly Factor[];
}

interface Props {
  readonly visit: Visit;
  readonly lines: readonly Line[];
  readonly next: string | undefined;
}

function FactorLine({ visit, material, name, unit, factors }: Line & { readonly visit: Visit }) {
  const { none, change, enter, add } = visit.words.custody.factors;
  const form = visit.actsAs('steward') && `/materials/${material}/carbon-factor?unit=${unit}`;
  const described = factors.map((one, index) => [
    index > 0 && <br />,
    describeFactor(visit, one),
    form && [' · ', <a href={`${form}&factor=${nameInLink(one)}`}>{change}</a>],
  ]);
  const hasAny = factors.length > 0;
  return (
    <ListItem title={name} detail={hasAny ? described : none({ unit })}>
      {form && (
        <ButtonLink variant="secondary" href={hasAny ? `${form}&factor=${NEW_FACTOR}` : form}>
          {hasAny ? add : enter}
          <span class="unseen"> {name}</span>
        </ButtonLink>
      )}
    </ListItem>
  );
}

export function FactorsPage({ visit, lines, next }: Props) {
  const { custody, frame, materials } = visit.words;
  const { title, lead, empty } = custody.factors;
  const actions = lines.some(({ factors }) => factors.length > 0) && (
    <More visit={visit}>
      <SpreadsheetLink visit={visit} list="/carbon-factors" />
    </More>
  );
  return (
    <>
      <p class="when">
        <a href={visit.to('/dashboard')}>{frame.tabs.dashboard}</a>
      </p>
      <Headline detail={lines.length > 0 ? lead : empty} actions={actions}>
        <b>{title}</b>
      </Headline>
      {lines.length > 0 && (
        <section>
          <List>
            {lines.map((line) => (
              <FactorLine visit={visit} {...line} />
            ))}
          </List>
          <Pager visit={visit} next={next} label={materials.catalogue.next} />
        </section>
      )}
    </>
  );
}
