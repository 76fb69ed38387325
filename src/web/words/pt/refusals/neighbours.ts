// The refusals of src/neighbours and src/outbound, in Portuguese.
export const neighbours = {
  NotAWebAddress: 'Isto não é um endereço web. Copie-o da barra de endereços do seu navegador.',
  AddressNotPublic:
    'Este não é um endereço HTTPS público. Verifique-o. Só quem gere este serviço pode autorizar um endereço privado, com --private-neighbours.',
  SiteNotReached: 'O outro site não respondeu. Verifique o endereço ou tente mais tarde.',
  SiteRedirects: 'Este endereço redireciona para outro. Abra-o no navegador e copie o endereço a que chegar.',
  SiteSentTooMuch: 'O outro site enviou muito mais do que o esperado. Verifique o endereço.',
  SiteNotUnderstood:
    'O outro site não respondeu como uma comunidade Biolithic. Verifique o endereço. Se estiver certo, tente mais tarde.',
  ExampleContactsNobody: 'O exemplo nunca contacta outros sites. Experimente isto numa comunidade sua.',
  AlreadyNeighbour: 'Esta comunidade já é vizinha. Se mudou de endereço, remova-a e depois adicione o novo.',
  OwnAddress: 'Este é o endereço da sua própria comunidade. Indique o de outra comunidade.',
  NoSuchNeighbour: 'Esta comunidade não é vizinha. Pode já ter sido removida.',
};
