package grant

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/internal/purchases/purchase/noticeformat"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// callText returns the body of the call's notice: the needs, who may apply, where, and how proposals are scored.
func (f Form) callText(filing procedure.Filing) (blocks.Body, error) {
	pack, err := filing.Load(PackID)
	if err != nil {
		return nil, err
	}

	conditions := f.Conditions
	if f.Social {
		conditions = "仅限民政部门登记的社会组织。" + conditions
	}
	budget := fmt.Sprintf("%s 元，每个项目最多 %s 元，预计资助 %d 个项目",
		rules.Yuan(f.Budget), rules.Yuan(f.Ceiling), f.Expected)

	return blocks.Join(
		blocks.Text("需求："),
		f.needRows(),
		noticeformat.Field("申报条件", conditions),
		blocks.Pair("总预算", budget),
		noticeformat.Field("资金来源", f.Source),
		f.projectDatesRow(),
		f.scoringLine(pack.Figures["pass_score"].Value),
		howToApplyRow(filing.Case),
	), nil
}

func (f Form) needRows() (rows blocks.Body) {
	names, codes := f.Served, f.Communities()
	for i, need := range f.Needs {
		about := need.Field
		if len(names) == len(codes) {
			about = names[slices.Index(codes, need.Community)] + " · " + about
		}
		rows = blocks.Join(rows, blocks.Pair(fmt.Sprintf("%d. %s", i+1, about), need.Text))
	}
	return rows
}

func (f Form) projectDatesRow() blocks.Body {
	return blocks.Pair("项目时间", f.From.Long()+"至 "+f.Until.Long())
}

// scoringLine returns the notice's row that lists the scoring criteria and pass, the lowest score that can be funded.
func (f Form) scoringLine(pass int64) blocks.Body {
	criteria := slicex.Map(f.Criteria, func(c purchases.Criterion) string {
		return fmt.Sprintf("%s %d 分", c.Name, c.Most)
	})
	line := strings.Join(criteria, "，") + "。按评审人员的平均分从高到低排序"
	if pass > 0 {
		line += fmt.Sprintf("，低于 %d 分的不予资助", pass)
	}
	return blocks.Pair("评分表", line+"。")
}

func howToApplyRow(number string) blocks.Body {
	return blocks.Pair("申报方式", "在网页 "+purchase.PagePath+number+" 下载申报书格式，注册、登录后网上递交。")
}
