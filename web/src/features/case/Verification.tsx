import { Modal } from "antd";
import { Loaded } from "../../components/Loaded";
import { useVerification } from "./api";

/** A dialog that has the server recompute the hash chain of a case, and says what came out. */
export function Verification({ number, onClose }: { number: string; onClose: () => void }) {
  const query = useVerification(number);
  return (
    <Modal title="检查记录是否被改动" open footer={null} onCancel={onClose}>
      <Loaded query={query} rows={2}>
        {({ ok, events, head, broken }) => (
          <div role="status">
            <p>{ok ? `${events} 条记录完整，无改动、缺失和插入。` : `记录已被改动：${broken.length} 处`}</p>
            {ok && head && <p className="num hash">记录核对码 {head}</p>}
            {broken.map((b) => (
              <p key={b.seq}>
                第 {b.seq} 条：{b.why}
              </p>
            ))}
          </div>
        )}
      </Loaded>
    </Modal>
  );
}
