// The pages that pass a shared phone from one person to the next. The access guard checks the PIN.
import { Controller, Header, Req } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { Command, EvenWhenLocked, ForLinkedPersons, NOBODY, phoneOf, Public, SeeOther, type Html } from '#http';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { safeRedirectPath } from '../people/account.ts';
import { BrowserSignIns } from './browser-sign-ins.ts';
import { describeNamesPage } from './names.page.tsx';
import { namesPath } from './paths.ts';
import { PhoneForm } from './phone.form.ts';
import { describeUnlockPage } from './pin.page.tsx';
import { SharePhonePage } from './sharing.page.tsx';

@Controller('phone')
export class PhonePages {
  constructor(
    private readonly pages: Pages,
    private readonly signIns: BrowserSignIns,
  ) {}

  @Page('')
  async names(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const to = safeRedirectPath(visit.query['to']);
    return visit.phone ? this.pages.show(visit, describeNamesPage(visit, visit.phone, to)) : new SeeOther(to);
  }

  @Page('people/:person')
  async pin(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const to = safeRedirectPath(visit.query['to']);
    const user = visit.phone?.users.findLast(({ person }) => person === visit.params['person']);
    if (user && user === visit.phone?.active) return new SeeOther(to);
    return user ? this.pages.show(visit, describeUnlockPage(visit, user, to)) : new SeeOther(namesPath(to));
  }

  /** Tells an open page whether its reader is still the one who is using the phone. */
  @Page('reader')
  @Header('cache-control', 'no-store')
  reader(@Req() request: FastifyRequest): { readonly reader: string | null } {
    const phone = phoneOf(request);
    return { reader: phone ? (phone.active?.person ?? NOBODY) : null };
  }

  @Form('', 'names')
  @Public()
  unlock(@Command(PhoneForm) { to }: PhoneForm, @Req() request: FastifyRequest): SeeOther {
    const claimed = phoneOf(request)?.active?.claims;
    return new SeeOther(claimed === undefined ? safeRedirectPath(to) : `/return/${claimed}`);
  }

  @Form('lock', 'names')
  @Public()
  @EvenWhenLocked()
  async lock(@Command(PhoneForm) { to = '/phone' }: PhoneForm, @Req() request: FastifyRequest): Promise<SeeOther> {
    await phoneOf(request)?.lock();
    return new SeeOther(safeRedirectPath(to));
  }

  @Form('sharing', 'sharing')
  @ForLinkedPersons()
  @EvenWhenLocked()
  share(
    @Command(PhoneForm) { to = '/', isOwner = false }: PhoneForm,
    @Req() request: FastifyRequest,
  ): Promise<SeeOther> {
    const code = /#[\w-]+$/.exec(to)?.[0] ?? '';
    return this.signIns.handOver(request, isOwner, () => safeRedirectPath(to) + code);
  }

  /** Shows the form again if it is refused. It is part of several pages. */
  sharing(visit: Visit): Promise<Html> {
    return this.pages.show(visit, {
      title: visit.words.phone.sharing.share,
      alone: true,
      main: SharePhonePage({ visit }),
    });
  }
}
