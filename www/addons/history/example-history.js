/** A stale read, in Jepsen's format. The dialog "Check a history" offers it, and the front page shows its result. */
export const EXAMPLE = {
  name: 'example.edn',
  text: `{:process 1, :type :invoke, :f :write, :value 1}
{:process 1, :type :ok, :f :write, :value 1}
{:process 2, :type :invoke, :f :write, :value 2}
{:process 3, :type :invoke, :f :read, :value nil}
{:process 3, :type :ok, :f :read, :value 2}
{:process 1, :type :invoke, :f :read, :value nil}
{:process 1, :type :ok, :f :read, :value 1}
{:process 2, :type :ok, :f :write, :value 2}
{:process 3, :type :invoke, :f :cas, :value [2 3]}
`,
};
