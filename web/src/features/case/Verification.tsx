import { Button } from "antd";
import { errorMessage } from "../../api/errors";
import { useVerification } from "./api";

/** A button that has the server recompute the hash chain of a case, and what came out. */
export function Verification({ number }: { number: string }) {
  const { data, error, isFetching, refetch } = useVerification(number);
  return (
    <>
      <Button loading={isFetching} onClick={() => refetch()}>
        核验记录
      </Button>
      <div className="verification" role="status">
        {error && errorMessage(error)}
        {data?.ok && <p>已核验：{data.events} 条记录完整，无改动、缺失和插入。</p>}
        {data?.ok && data.head && <p className="num hash">记录核对码 {data.head}</p>}
        {data && !data.ok && <p>核验未通过：{data.broken.length} 处</p>}
        {data?.broken.map((b) => (
          <p key={b.seq}>
            第 {b.seq} 条：{b.why}
          </p>
        ))}
      </div>
    </>
  );
}
