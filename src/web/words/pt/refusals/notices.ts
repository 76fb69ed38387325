// The refusals of src/notices, in European Portuguese.
export const notices = {
  NoAddressToTest: 'Não há endereço para onde enviar o teste. Indique primeiro o seu e-mail.',
  LetterNotTaken: 'O servidor de correio não aceitou a mensagem. Comunique o erro a quem gere o serviço.',
  ReturnedBefore: 'O envio para este endereço já foi interrompido. Não precisa de fazer mais nada.',
  PostHeldElsewhere:
    'Outra instância está a enviar os avisos. O serviço trata disto automaticamente. Não precisa de fazer nada.',
};
