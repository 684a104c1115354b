import { Button } from "antd";
import { useState } from "react";
import type { Board, RollVersion } from "../../api/types";
import { Loaded } from "../../components/Loaded";
import { LoadMore } from "../../components/LoadMore";
import { Retention } from "../../components/Retention";
import { PlainTable } from "../../components/PlainTable";
import { moment } from "../../lib/dates";
import { grouped, squareMetres } from "../../lib/votes";
import { useRoll, useRollLines } from "./api";
import { EarlierRolls } from "./EarlierRolls";
import { Objections } from "./Objections";
import { RollImport } from "./RollImport";
import { whoDoes } from "./whoDoes";

/**
 * The tab for a poll's list of eligible voters (the roll): its versions with their hashes, its rows, and objections.
 */
export function RollTab({ board }: { board: Board }) {
  const { poll, may } = board;
  const query = useRoll(poll.number);
  const [shown, setShown] = useState<number>();
  return (
    <div className="stack">
      {may.import && poll.roll === 0 && <EarlierRolls number={poll.number} />}
      {may.import ? (
        <RollImport board={board} first={poll.roll === 0} />
      ) : (
        <p className="panel panel-pad muted">
          {poll.frozen ? `清册第 ${poll.roll} 版已确定，不得修改。` : whoDoes(board, "清册由组织者或经办人导入")}
        </p>
      )}
      {poll.roll > 0 && (
        <section className="panel" aria-labelledby="versions-title">
          <h2 id="versions-title">清册版本</h2>
          <Loaded query={query} rows={3}>
            {({ versions }) => (
              <ul className="versions">
                {versions.map((v) => (
                  <Version
                    key={v.version}
                    of={v}
                    now={v.version === poll.roll}
                    frozen={poll.frozen}
                    area={poll.options.counting === "owner"}
                    open={shown === v.version}
                    onLines={may.people ? () => setShown(shown === v.version ? undefined : v.version) : undefined}
                    number={poll.number}
                  />
                ))}
              </ul>
            )}
          </Loaded>
        </section>
      )}
      <Objections board={board} about="roll" />
      <Retention number={poll.number} />
    </div>
  );
}

interface Props {
  of: RollVersion;
  now: boolean;
  frozen: boolean;
  area: boolean;
  open: boolean;
  onLines?: () => void;
  number: string;
}

function Version({ of: v, now, frozen, area, open, onLines, number }: Props) {
  return (
    <li className="version">
      <div className="row version-head">
        <h3>
          第 {v.version} 版 {now && <span className="tag tag-accent">{frozen ? "已确定" : "现行"}</span>}
        </h3>
        {onLines && (
          <Button size="small" aria-expanded={open} onClick={onLines}>
            {open ? "收起" : `查看 ${grouped(v.lines)} 行`}
          </Button>
        )}
      </div>
      <p>
        {v.why}。{grouped(v.lines)} 行，合计 <strong className="num">{grouped(v.voters)}</strong> 票
        {area ? `，${squareMetres(v.total.area)} 平方米` : ""}
        {v.excluded > 0 ? `，另有 ${v.excluded} 行不计入表决` : ""}。
      </p>
      <p className="muted">
        {v.by} · {moment(v.at)}
      </p>
      <p className="hash num">核对码 {v.fingerprint}</p>
      {open && <Lines number={number} version={v.version} area={area} />}
    </li>
  );
}

function Lines({ number, version, area }: { number: string; version: number; area: boolean }) {
  const pages = useRollLines(number, version);
  return (
    <Loaded query={pages} rows={5}>
      {(lines) => (
        <>
          <div className="table-scroll">
            <PlainTable
              className="plain-table card-table"
              caption={`清册第 ${version} 版`}
              titles={["编号", "姓名", "证件", area && "面积（平方米）", "备注"]}
            >
              {lines.map((l) => (
                <tr key={l.code}>
                  <th scope="row" className="num">
                    {l.code}
                  </th>
                  <td>{l.owners.map((o) => `${o.name}${o.den ? `（${o.num}/${o.den}）` : ""}`).join("、")}</td>
                  <td className="num">{l.owners.map((o) => o.id).join("、")}</td>
                  {area && (
                    <td className="num">
                      {squareMetres(l.area ?? 0)} <span className="only-card">平方米</span>
                    </td>
                  )}
                  <td>
                    {[
                      l.developer && "开发商",
                      l.voter && `推选的表决人 ${l.voter}`,
                      l.guardian && `监护人 ${l.guardian}`,
                      l.buyer && `同一买受人 ${l.buyer}`,
                    ]
                      .filter(Boolean)
                      .join("；")}
                  </td>
                </tr>
              ))}
            </PlainTable>
          </div>
          <LoadMore pages={pages} />
        </>
      )}
    </Loaded>
  );
}
