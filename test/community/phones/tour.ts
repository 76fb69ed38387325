// A tour of a shared phone, from the first PIN until one person is left. Only browsers can send these commands.
import { newPin, SharedBrowser } from '../../support/shared-phone.ts';
import { AUDITORS, STEWARDS_AND_AUDITORS } from '../../tours/sight.ts';
import type { CastTour } from '../../tours/tour.ts';

const OWN = { ...AUDITORS, persons: ['person'] };

export const phones: CastTour = {
  sight: {
    PhoneShared: OWN,
    PhoneOwnerChanged: OWN,
    PhoneSharingEnded: OWN,
    PhoneUnlocked: OWN,
    PhoneLocked: OWN,
    PinChanged: OWN,
    WrongPinEntered: { ...STEWARDS_AND_AUDITORS, persons: ['person'] },
  },

  async walk({ service, mira, oren, personal }) {
    const first = personal('80417263');
    const second = personal('59130478');
    const phone = await SharedBrowser.of(service, { [mira.id]: first, [oren.id]: '2222' });
    await phone.unlock(mira.id, '0000');
    await phone.unlock(mira.id, first);
    await phone.submit('/my-page/phone', '/my-page/phone/pin', { pin: first, ...newPin(second) });
    const owner = '/my-page/phone/owner';
    await phone.submit(await phone.submit('/my-page/phone', owner), owner, { pin: second });
    await phone.unlock(oren.id, '2222');
    await phone.submit(await phone.submit('/my-page', '/sign-out'), '/sign-out', { pin: '2222' });
    await phone.unlock(mira.id, second);
    await phone.send('/sign-out');
  },
};
