// Moves community stock to a facility. A keeper acts for both sides, so one form offers the lot and accepts it.
import { Injectable } from '@nestjs/common';
import { AcceptOffer, OfferCustody } from '#custody/lots/lot.commands.ts';
import { findLotUnchecked, custodyRejections, materialCustodyView } from '#custody';
import { runRejections } from '#custody/runs/rejections.ts';
import { Commands, Views, type Acting } from '#http';
import { defined, derivedId, Rejection } from '#kernel';
import { parseTypedQuantity } from '#web/kit/amount.tsx';
import { parseTypedTime } from '#web/kit/backdate-field.tsx';
import { Visits } from '#web/visits.ts';
import { InlineRegistration } from '#web/pages/custody/lots/inline-registration.ts';
import { mayMoveMaterialFor } from '../permissions.ts';
import type { FacilityPageProps } from './facility.page.tsx';
import type { FilledSupply } from './supply.form.ts';
import { displayQuantityOf } from './supply.page.tsx';

@Injectable()
export class FacilitySupply {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly visits: Visits,
    private readonly adding: InlineRegistration,
  ) {}

  /**
   * Offers the lot and accepts it. If a protocol requires a second person or another role for the acceptance, the offer
   * stays open and is shown on the facility's pages.
   * @returns the id of the lot or part that was offered
   */
  async moveToFacility(seen: FacilityPageProps, { lot, amount, when }: FilledSupply, acting: Acting): Promise<string> {
    const { visit, custody } = seen;
    const { facility, name, description } = seen.facility;
    if (!mayMoveMaterialFor(visit, facility)) throw runRejections.MayNotRun();
    const row = findLotUnchecked(custody, lot);
    if (!row) throw custodyRejections.NoSuchLot();
    const quantity =
      amount === undefined ? undefined : parseTypedQuantity(visit, 'amount', amount, displayQuantityOf(row).unit);
    const occurredAt = parseTypedTime(visit, when);
    const offer = Object.assign(new OfferCustody(), {
      lot,
      to: facility,
      passes: 'custody',
      ...defined({ quantity, occurredAt }),
    });
    const offered = await this.commands.run(offer, acting);
    await this.visits.waitForViews(offered);

    const transfer = derivedId(acting.commandId);
    const { tables } = await this.views.read(materialCustodyView, { waitFor: offered.position });
    const [known] = tables.place.scan({ party: facility });
    const place = description?.place ?? known?.key ?? (await this.adding.findOrAddPlace(visit, acting, name, facility));
    const moved = tables.transfer.get(transfer)?.lot ?? lot;
    const acceptance = Object.assign(new AcceptOffer(), {
      lot: moved,
      transfer,
      place,
      ...defined({ occurredAt }),
    });
    try {
      const commandId = derivedId(acting.commandId, 'acceptance');
      await this.visits.waitForViews(await this.commands.run(acceptance, { ...acting, commandId }));
    } catch (error) {
      if (!(error instanceof Rejection) || error.name !== 'DeniedByProtocol') throw error;
    }
    return moved;
  }
}
