// The page where anybody can check a receipt.
import { Controller } from '@nestjs/common';
import { Command, LogReader, Public, type Html } from '#http';
import { checkReceiptAgainstLog, type CheckedReceipt } from '#personal/my-page';
import { parseReceipt } from '#history/proofs';
import { Proofs } from '#history/proofs/proofs.service.ts';
import { IsText } from '#validation';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { ReceiptCheckPage } from './receipts.page.tsx';

/** The receipt's text, either pasted or read from a file by the browser. */
class ShownReceipt {
  @IsText(10_000)
  readonly receipt!: string;
}

@Controller('receipts')
export class ReceiptPages {
  constructor(
    private readonly log: LogReader,
    private readonly proofs: Proofs,
    private readonly pages: Pages,
  ) {}

  @Page('')
  ask(@Visiting() visit: Visit): Promise<Html> {
    return Promise.resolve(this.render(visit));
  }

  /** Checks a receipt. This changes nothing, so a receipt can be checked any number of times. */
  @Form('', 'ask')
  @Public()
  check(@Command(ShownReceipt) { receipt: text }: ShownReceipt, @Visiting() visit: Visit): Promise<Html> {
    const receipt = parseReceipt(text);
    const key = visit.community ? this.proofs.publicKey() : undefined;
    return this.render(visit, receipt ? checkReceiptAgainstLog(receipt, this.log, key) : 'unreadable', text);
  }

  private render(visit: Visit, checked?: CheckedReceipt | 'unreadable', text = ''): Promise<Html> {
    return this.pages.show(visit, {
      title: visit.words.decisions.receipt.check.title,
      scripts: ['receipt'],
      main: ReceiptCheckPage({ visit, checked, text }),
    });
  }
}
