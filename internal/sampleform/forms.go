// Package sampleform has a valid form for each procedure that the demo, the simulator, the system tests or the
// benchmarks file in several places. Callers change the fields that matter to them. The demo shows these texts, and its
// browser tests and docs quote them.
package sampleform

import (
	"encoding/json"
	"maps"

	"gongzhi/calendar"
	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/admissions/refusal"
	"gongzhi/internal/admissions/revision"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/rules"
)

// PDF is a valid PDF file with one empty page, for answers that need an attachment.
const PDF = "%PDF-1.4\n1 0 obj<</Type/Catalog/Pages 2 0 R>>endobj\n2 0 obj<</Type/Pages/Kids[3 0 R]/Count 1>>endobj\n" +
	"3 0 obj<</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]>>endobj\ntrailer<</Root 1 0 R>>\n%%EOF\n"

// Admission returns a statistics bureau's application to have five communities help with a survey. It can be filed on
// 7 September 2026, the demo's first day.
func Admission() admission.Form {
	return admission.Form{
		Title:       "协助 2026 年秋季小微服务网点摸底登记",
		Legal:       "年度统计调查项目（文号示例），不含执法",
		Need:        "网点分散在小区内，需要社区带路和说明",
		Content:     "引导调查员入户，说明登记用途",
		Term:        admission.Temporary,
		Start:       calendar.Date{Year: 2026, Month: 10, Day: 26},
		End:         calendar.Date{Year: 2026, Month: 12, Day: 20},
		Communities: []string{"0101", "0102", "0103", "0201", "0202"},
		PersonDays:  12,
		Fen:         960_000,
		Payer:       "申请单位承担",
		Training:    "半天培训，平板 10 台，保险",
		Systems:     "仅用申请单位系统，单点登录",
		Demands:     admission.Demands{System: true},
		Impact:      "入户不超过 15 分钟，可以拒绝",
		Exit:        "12 月 20 日到期自动退出；抽查发现加码即撤销",
		Contact:     "示例-孙一",
	}
}

// AdmissionOn returns Admission with the given title, and with dates that are valid today. communities, if given,
// replace the usual five.
func AdmissionOn(today calendar.Date, title string, communities ...string) admission.Form {
	f := Admission()
	f.Title, f.Exit = title, "到期自动退出"
	f.Start, f.End = today.AddDays(90), today.AddDays(150)
	if len(communities) > 0 {
		f.Communities = communities
	}
	return f
}

// Refusal returns a community's refusal of work that a department demanded on a day.
func Refusal(department string, demanded calendar.Date) refusal.Form {
	return refusal.Form{
		Matter:     "替网点张贴推广海报",
		Department: department,
		Demanded:   demanded.String(),
		Reason:     refusal.OffList,
	}
}

// Revision returns a revision that adds one item to the negative list.
func Revision() revision.Form {
	item := procedure.ListItem{
		Title:    "替部门值班、凑会",
		Kind:     "negative",
		Basis:    "本区减负清单（示例）",
		Keywords: []string{"值夜班", "凑人数"},
	}
	return revision.Form{
		Title:   "2026 年清单年中调整",
		Why:     "社区多次反映的事项列入负面清单。",
		Changes: []procedure.ListChange{{Op: "add", Item: item}},
	}
}

// OwnersVote returns a vote of the owners of 听雨花园 on a scheme, proposed by their committee.
func OwnersVote(title, effect string) consent.Form {
	return consent.Form{
		LegalKind:      consent.Owners278,
		Estate:         "听雨花园",
		Title:          title,
		Question:       "是否同意《听雨花园" + title + "方案》？",
		Effect:         effect,
		Rule:           "cc278.special",
		Counting:       rules.ByOwner,
		BuyerKey:       rules.ExactSet,
		ExcludeParking: true,
		Silent:         rules.SilentAbsent,
		Revisable:      true,
		Proposer:       consent.ByCommittee,
	}
}

// HouseholdsVote returns a vote of the households of 槐荫社区 on new lights in the stairwells.
func HouseholdsVote(title, effect string) consent.Form {
	return consent.Form{
		LegalKind: consent.Resident,
		Estate:    "槐荫社区",
		Title:     title,
		Question:  "是否同意更新楼道照明？",
		Effect:    effect,
		Rule:      "seed75.of_all",
		Counting:  rules.ByHousehold,
		BuyerKey:  rules.ExactSet,
		Silent:    rules.SilentAbsent,
		Proposer:  consent.ByResidents,
	}
}

// Purchase returns a purchase of home care by 竞争性磋商 that can be filed on a day.
func Purchase(today calendar.Date, communities ...string) purchase.Form {
	return purchase.Form{
		Title:       "居家养老服务",
		Item:        "养老服务",
		Nature:      "service",
		Communities: communities,
		Need:        "为 75 岁以上独居老人送餐、助浴，每周回访一次。",
		From:        today.AddDays(90),
		Until:       today.AddDays(350),
		Budget:      960_000_00,
		BudgetLine:  "居家养老服务（2026 年度）",
		Channel:     rules.Talks,
		Start:       today.AddDays(45),
		Reserve:     purchase.KeptOpen,
		KeptWhy:     "按政策优先由社会组织承接",
	}
}

// Override returns a form as a JSON object, with some of its fields replaced.
func Override(form any, fields map[string]any) map[string]any {
	text, err := json.Marshal(form)
	if err != nil {
		panic(err) // forms are plain data
	}
	var object map[string]any
	if err := json.Unmarshal(text, &object); err != nil {
		panic(err)
	}
	maps.Copy(object, fields)
	return object
}
