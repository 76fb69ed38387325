// The refusals of src/erasure, in Portuguese.
export const erasure = {
  NobodyToErase: 'Esta pessoa não é conhecida aqui. Verifique a ligação ou procure na lista de membros.',
  AlreadyErased: 'Os dados desta pessoa já foram apagados. Não precisa de fazer nada.',
  ErasureAlreadyRequested: 'Este apagamento já foi pedido. Aguarda um administrador.',
  ErasureNotRequested:
    'Ninguém está a pedir este apagamento. O pedido pode ter sido retirado ou recusado. Atualize a página.',
  StillAMember:
    'Esta pessoa ainda é membro. Os membros pedem o apagamento na sua própria página. Quem não o puder fazer tem de ser primeiro retirado da lista.',
  StillApplying: 'Esta pessoa pediu para aderir. Recuse primeiro a candidatura, na lista de membros.',
  StillRepresenting:
    'Esta pessoa ainda representa uma entidade. Termine primeiro essa representação, na página da entidade.',
};
