package server

import (
	"context"

	"gongzhi/calendar"
	"gongzhi/internal/contracts"
	"gongzhi/server/rest"
)

// yuan is an amount as a spreadsheet sums it. Below 10 trillion yuan it has two exact decimals.
func yuan(fen int64) any { return float64(fen) / 100 }

// contractsXLSX is the register: a row for each contract that the session sees.
func (s *Server) contractsXLSX(ctx context.Context, in *ContractFilter) (*rest.Stream, error) {
	rows, err := s.visibleContracts(ctx, in.Unit)
	if err != nil {
		return nil, err
	}
	register := sheet{name: "合同台账", texts: []float64{18, 30, 24, 30, 12, 12, 14, 14, 14, 14, 12}, heads: []any{"合同编号", "合同名称", "购买主体", "承接单位", "签订日期", "合同止日",
		"合同金额（元）", "已验收待付（元）", "已支付（元）", "最近付款期限", "状态"}}
	for _, c := range rows {
		state := "履行中"
		switch {
		case c.Void:
			state = "已作废"
		case c.Terminated:
			state = "已解除"
		case c.Finished:
			state = "已办结"
		case c.Late:
			state = "有事项逾期"
		}
		register.rows = append(register.rows, []any{c.Number, c.Title, c.Buyer, c.Provider, c.Signed.String(), c.Until, yuan(c.Price), yuan(c.Owed), yuan(c.Paid), c.PayBy.String(), state})
	}
	title := "政府购买服务合同 " + calendar.DateOf(s.now()).String()
	content, err := workbook(title, []sheet{register})
	if err != nil {
		return nil, err
	}
	return rest.File(title+".xlsx", rest.XLSX, content), nil
}

// contractXLSX is one contract: its milestones item by item, everything that was written down, and the ledger.
func (s *Server) contractXLSX(ctx context.Context, in *rest.IDPath) (*rest.Stream, error) {
	h, err := s.contract(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	v := s.contractView(h, contracts.Limits{}) // what is due is not in the workbook
	stages := sheet{name: "节点", texts: []float64{20, 12, 30, 30, 14, 10, 24, 14}, heads: []any{"节点", "完成日期", "服务内容", "验收标准", "金额（元）", "验收", "原因", "应付（元）"}}
	for _, stage := range v.Stages {
		for _, item := range stage.Items {
			stages.rows = append(stages.rows, []any{stage.Name, stage.Due.String(), item.Name, item.Standard, yuan(item.Fen), item.Verdict.Title(), item.Why, yuan(item.Taken)})
		}
	}
	lines := sheet{name: "经过", texts: []float64{7, 17, 14, 16, 90}, heads: []any{"序号", "登记时间", "事项", "登记人", "内容"}}
	ledger := sheet{name: "账簿", texts: []float64{7, 14, 18, 18, 14}, heads: []any{"序号", "事项", "转出", "转入", "金额（元）"}}
	for i := len(v.Lines) - 1; i >= 0; i-- {
		line := v.Lines[i]
		lines.rows = append(lines.rows, []any{line.Seq, line.At.In(calendar.Zone).Format("2006-01-02 15:04"), line.What, line.By, line.Text})
		for _, m := range line.Moves {
			ledger.rows = append(ledger.rows, []any{m.Seq, line.What, m.From.Title(), m.To.Title(), yuan(m.Fen)})
		}
	}
	content, err := workbook("合同 "+v.Terms.Number, []sheet{stages, lines, ledger})
	if err != nil {
		return nil, err
	}
	return rest.File(v.Terms.Number+" "+v.Terms.Title+".xlsx", rest.XLSX, content), nil
}
