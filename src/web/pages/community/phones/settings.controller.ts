// The page on which somebody changes their PIN, or says whether the phone is their own.
import { Controller, Req } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { Acting, Command, ForLinkedPersons, SeeOther, type Html } from '#http';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { ChangePhoneOwner, ChangePin } from '#community/phones/phone.commands.ts';
import { Phones } from '#community/phones/phones.service.ts';
import { readNewPin } from './new-pin.ts';
import { PhoneForm } from './phone.form.ts';
import { PhoneSettingsPage } from './settings.page.tsx';

const PATH = '/my-page/phone';

@Controller(PATH)
export class PhoneSettingsPages {
  constructor(
    private readonly pages: Pages,
    private readonly forms: Forms,
    private readonly phones: Phones,
  ) {}

  @Page('')
  async settings(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const user = visit.phone?.active;
    if (!user || visit.isPast) return new SeeOther(visit.to('/my-page'));
    return this.pages.show(visit, {
      title: visit.words.phone.settings.title,
      main: PhoneSettingsPage({ visit, user }),
    });
  }

  @Form('pin', 'settings')
  @ForLinkedPersons()
  async changePin(@Acting() acting: Acting, @Req() request: FastifyRequest): Promise<SeeOther> {
    if (!acting.phone?.active) return new SeeOther(PATH);
    const phone = acting.phone.id;
    const { signIn } = acting.phone.active;
    const pinHash = this.phones.hashPin(signIn, readNewPin(request));
    return this.forms.choose(Object.assign(new ChangePin(), { phone, signIn, pinHash }), acting, `${PATH}?changed`);
  }

  @Form('owner', 'settings')
  @ForLinkedPersons()
  async changeOwner(@Command(PhoneForm) { isOwner = false }: PhoneForm, @Acting() acting: Acting): Promise<SeeOther> {
    if (!acting.phone?.active) return new SeeOther(PATH);
    const phone = acting.phone.id;
    const { signIn } = acting.phone.active;
    return this.forms.carryOut(Object.assign(new ChangePhoneOwner(), { phone, signIn, isOwner }), acting, PATH);
  }
}
