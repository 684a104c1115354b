import { Alert, App, Button } from "antd";
import { errorMessage } from "../../../api/errors";
import type { Electorate } from "../../../api/types";
import { PlainTable } from "../../../components/PlainTable";
import { correctElectorate, useRollWrite } from "./api";

/** Offers the people for adding whom the import has left out, and who may vote on the postponed election day. */
export function EligibleVoters({ number, roll: { eligible = [], may } }: { number: string; roll: Electorate }) {
  const { message, modal } = App.useApp();
  const add = useRollWrite(number, async (admit: string[]) => {
    const made = await correctElectorate(number, { admit, why: "选举日推迟，补登新符合条件的选民" });
    message.success(`已补登 ${admit.length} 人，名单现有 ${made.voters} 人`);
    if (made.warnings?.length) {
      modal.warning({ title: "补登后需办理的事项", content: made.warnings.join(""), okText: "确定" });
    }
  });
  if (eligible.length === 0) {
    return null;
  }
  return (
    <section className="panel panel-pad stack" aria-labelledby="eligible-title">
      <h2 id="eligible-title">新符合条件的人员（{eligible.length} 人）</h2>
      <p>
        下列人员导入时未列入名单，至新的选举日已年满 18
        周岁，且居住或工作已满规定时间。愿意参加选举的，请在投票日前补登。
      </p>
      <div className="table-scroll">
        <PlainTable
          className="plain-table card-table"
          caption="新符合条件的人员"
          titles={["姓名", "证件号码", "小组和住址", may.change && "更正"]}
        >
          {eligible.map((v) => (
            <tr key={v.no}>
              <th scope="row">{v.name}</th>
              <td className="num">{v.id}</td>
              <td>
                {v.group} {v.home}
              </td>
              {may.change && (
                <td>
                  <Button
                    size="small"
                    aria-label={`补登 ${v.name}`}
                    disabled={add.isPending}
                    onClick={() => add.mutate([v.no])}
                  >
                    补登
                  </Button>
                </td>
              )}
            </tr>
          ))}
        </PlainTable>
      </div>
      {add.error && <Alert type="warning" showIcon title={errorMessage(add.error)} />}
      {may.change && (
        <div>
          <Button type="primary" loading={add.isPending} onClick={() => add.mutate(eligible.map((v) => v.no))}>
            全部补登
          </Button>
        </div>
      )}
    </section>
  );
}
