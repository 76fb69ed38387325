// The refusals of src/custody/handovers, in Portuguese.
export const handovers = {
  NothingAccepted:
    'Assim não resta nada para aceitar. Verifique as quantidades. Se nada chegou, ou se rejeita tudo, recuse a oferta.',
  RefusedMoreThanOffered: 'Não pode rejeitar mais do que foi oferecido. Verifique as quantidades ou recuse a oferta.',
  FarMoreThanOffered:
    'Isso é mais do dobro da quantidade oferecida. Verifique a balança e a unidade. Se estiver certo, recuse a oferta e peça outra, corrigida.',
  RefusedPartNeedsReason: 'Não disse por que rejeita parte da carga. Indique um motivo.',
  NoOpenDifference:
    'Esta entrega não tem nenhuma diferença por explicar. Pode já ter tido resposta. Atualize a página.',
  NotTheGiver: 'Só quem entregou a carga, ou alguém em seu nome, pode explicar uma diferença. Peça-lhe que responda.',
  NotYourArrival: 'Só quem recebeu a carga pode juntar fotografias, depois de a aceitar. Peça-lhe que junte a sua.',
  PhotoAttachedAlready: 'Esta fotografia já faz parte da entrega. Não precisa de fazer mais nada.',
  TooManyPhotos:
    'Uma entrega pode ter no máximo 10 fotografias. Envie as restantes diretamente a quem entregou a carga.',
  AskForLotOrMaterial: 'Um pedido refere-se a um lote ou a uma quantidade de um material. Indique apenas um dos dois.',
  NotTheRequestedMaterial: 'O pedido é de outro material. Escolha um lote do material pedido.',
  OnlyKeepersAnswer:
    'Só quem guarda o material da comunidade responde aos pedidos que lhe são feitos. Peça a alguém com esse cargo.',
  OnlyKeepersRecord:
    'Só um fiel de armazém pode registar uma entrega por quem não tem conta. Peça a alguém com esse cargo.',
  AnswersForItself:
    'Uma das partes desta entrega tem conta e tem de ser ela a oferecer ou a aceitar o lote. Use uma oferta normal.',
  NotOurHandover:
    'Esta entrega é entre duas entidades externas e o lote não é nosso. Só pode registar o que sai, o que regressa ou o que nos pertence.',
};
