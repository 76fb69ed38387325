// The refusals of src/my-page, in European Portuguese.
export const myPage = {
  TooManyCalendarAddresses: 'Atingiu o limite de dez endereços de calendário. Revogue um antes de criar outro.',
  NoSuchCalendarAddress:
    'Este não é um dos seus endereços de calendário ativos. Atualize a página para ver a situação.',
};
