// The custody area's part of `WebModule`: its pages and forms, and the providers that only they inject.
import { BreachPages } from './breaches/breaches.controller.ts';
import { ReportBreachPages } from './breaches/report.controller.ts';
import { bringerForm } from './brought/bringer.form.ts';
import { BroughtPages } from './brought/brought.controller.ts';
import { ContainerPages } from './containers/container.controller.ts';
import { CorrectionPages } from './corrections/corrections.controller.ts';
import { StockCountPages } from './counts/count.controller.ts';
import { factorForm, removalForm } from './factors/factor.forms.tsx';
import { FactorPages } from './factors/factors.controller.ts';
import { HandoverPages } from './handovers/handovers.controller.ts';
import { HeapPages } from './heaps/heaps.controller.ts';
import { PlacePages } from './heaps/places.controller.ts';
import { YardListPages } from './intake/lists.controller.ts';
import { YardPages } from './intake/yard.controller.ts';
import { LedgerPages } from './ledger/ledger.controller.ts';
import { ReportPages } from './limits/reports.controller.ts';
import { reportForm } from './limits/stock-parts.tsx';
import { LoanPages } from './loans/loan.controller.ts';
import { InlineRegistration } from './lots/inline-registration.ts';
import { IntakePages } from './lots/intake.controller.ts';
import { LotPages } from './lots/lot.controller.ts';
import { RequestPages } from './lots/requests.controller.ts';
import { StockPages } from './lots/stock.controller.ts';
import { materialNameForm, placeNameForm, sourceForm } from './names/name.forms.ts';
import { DebtSettlementPages } from './paydays/debts/settlements.controller.ts';
import { OwnStatementPages } from './paydays/own-statements.controller.ts';
import { openingForm, strikeOutForm } from './paydays/payday.forms.tsx';
import { PaydayPages } from './paydays/paydays.controller.ts';
import { SalePages } from './recorded-handovers/return.controller.ts';
import { FacilityPages } from './runs/facilities/facility.controller.ts';
import { FacilitySupply } from './runs/facilities/supplying.ts';
import { RunRecording } from './runs/recording/run-recording.ts';
import { RunPages } from './runs/recording/run.controller.ts';
import { SortingPages } from './runs/sorting/sorting.controller.ts';
import { YieldPages } from './runs/yields/yields.controller.ts';
import { TicketFilePages } from './tickets/tickets.controller.ts';
import { TradePages } from './trade/sale.controller.ts';
import { SalesReportPages } from './trade/sales.controller.ts';
import { SellPages } from './trade/sell.controller.ts';

export const custodyPages = {
  controllers: [
    ReportBreachPages,
    BreachPages,
    BroughtPages,
    bringerForm,
    openingForm,
    strikeOutForm,
    PaydayPages,
    DebtSettlementPages,
    OwnStatementPages,
    ContainerPages,
    CorrectionPages,
    StockCountPages,
    FactorPages,
    factorForm,
    removalForm,
    HandoverPages,
    HeapPages,
    PlacePages,
    YardPages,
    YardListPages,
    LedgerPages,
    ReportPages,
    reportForm,
    LoanPages,
    IntakePages,
    StockPages,
    LotPages,
    RequestPages,
    materialNameForm,
    placeNameForm,
    sourceForm,
    SalePages,
    FacilityPages,
    RunPages,
    SortingPages,
    YieldPages,
    TicketFilePages,
    SellPages,
    SalesReportPages,
    TradePages,
  ],
  providers: [InlineRegistration, FacilitySupply, RunRecording],
};
