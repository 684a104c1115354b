import { PrinterOutlined } from "@ant-design/icons";
import { Button } from "antd";
import { Link, useParams } from "react-router";
import { useToday } from "../../app/now";
import { EmptyState, Loaded } from "../../components/Loaded";
import { useElection } from "./api";
import { seatedOf } from "./days";
import "../../components/print.css";
import "./certificate.css";

/** Prints the certificates of election (当选证书), one sheet per member, with room for the seal. */
export function Component() {
  const { number = "" } = useParams();
  const query = useElection(number);
  const [year, month, day] = useToday().split("-").map(Number);
  return (
    <div className="print-page">
      <div className="print-bar">
        <Link to={`/elections/${encodeURIComponent(number)}`}>回到选举</Link>
        <Button
          type="primary"
          disabled={!query.data || seatedOf(query.data).length === 0}
          icon={<PrinterOutlined aria-hidden />}
          onClick={() => window.print()}
        >
          打印
        </Button>
      </div>
      <Loaded query={query} rows={12}>
        {(board) =>
          seatedOf(board).length === 0 ? (
            <EmptyState title="还没有人当选" hint="计票结果确认以后，每位当选的人一张证书。" />
          ) : (
            <main>
              {seatedOf(board).map((s) => (
                <article key={s.name} className="sheet certificate">
                  <h1>当选证书</h1>
                  <p className="certificate-name">{s.name}：</p>
                  <p className="certificate-text">
                    经{board.case.title}，您当选为居民委员会<strong>{s.label}</strong>，任期五年。
                  </p>
                  <p className="certificate-text">特发此证。</p>
                  <div className="certificate-seal">
                    <p>（发证机关盖章）</p>
                    <p>
                      {year}年{month}月{day}日
                    </p>
                  </div>
                  <p className="certificate-no num">
                    {board.case.number} 第 {seatedOf(board).indexOf(s) + 1} 号
                  </p>
                </article>
              ))}
            </main>
          )
        }
      </Loaded>
    </div>
  );
}
