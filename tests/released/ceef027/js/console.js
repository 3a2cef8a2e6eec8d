// To paste into the console of this release's page, once it is ready.
(async () => {
  const check = (isTrue, what) => {
    if (!isTrue) throw new Error(what);
  };
  const { session, player, wasm } = window.raftPlayground;
  await wasm.load('multi_paxos');
  const CoreClass = wasm.coreClass('multi_paxos');
  check(new CoreClass({ protocol: 'multi_paxos' }).view().nodes.length > 0, 'wasm.coreClass');
  await session.start({ protocol: 'raft', seed: '7', num_nodes: 3 });
  player.showRun();
  const { steps } = session.view;
  await player.nextEvent();
  check(session.view.steps === steps + 1 && !player.isPlaying, 'player.nextEvent');
  check(player.changeNow((own) => own.apply('crash n1')) === undefined && !session.view.nodes[0].up, 'player.changeNow');
})();
