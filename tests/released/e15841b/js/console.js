// To paste into the console of this release's page, once it is ready.
(async () => {
  const check = (isTrue, what) => {
    if (!isTrue) throw new Error(what);
  };
  const { session, player, engine } = window.raftPlayground;
  check(engine.cards[0].protocol === 'raft' && engine.cards[0].here, 'engine.cards');
  check(engine.memory.buffer.byteLength > 0, 'engine.memory');
  await engine.load('multi_paxos');
  check(!engine.cards[1].here, 'the small package does not run Multi-Paxos');
  const Core = engine.core('multi_paxos');
  check(new Core({ protocol: 'multi_paxos' }).tick(1e6) > 0, 'engine.core');
  check((await engine.bugs('raft')).length > 0 && 'Hunt' in (await engine.whole()), 'engine.bugs, engine.whole');

  await session.start({ protocol: 'raft', seed: '7', num_nodes: 3 });
  player.open();
  const { steps } = session.view;
  check(player.step() === true && session.view.steps === steps + 1 && !player.playing, 'player.step');
  check(player.back() === true && session.view.steps === steps, 'player.back');
  check(player.skip() === true, 'player.skip');
  await player.go((own) => own.seekTime(1e6));
  player.clock.set(1_000_001);
  check(player.see((own) => own.view.now) === 1_000_001, 'player.see');
  check(player.act((own) => own.apply('crash n1')) === undefined && !session.view.nodes[0].up, 'player.act');
  player.reverse();
  check(player.clock.backwards, 'player.reverse');
  player.clock.playing = false;
  check(!player.playing, 'clock.playing');
})();
