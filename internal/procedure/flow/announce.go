package flow

import (
	"regexp"
	"slices"

	"gongzhi/internal/procedure/flow/internal/phrase"
)

// The checker warns of a step that tells of a decision which the case has not reached. A letter declares what it tells.
// For notices, copies, register entries and ends, this file reads the wording, which leads to nothing but warnings.

// The letters of earlier formats depend on these patterns: see former_letters.go.
var (
	sentencePattern = regexp.MustCompile(`[^。；;\n]+`)
	// hedgePattern matches text that does not announce a decision. That is a whole sentence which passes the matter on
	// or only names a level that has consented. It is also the rest of a sentence from a clause about a condition, a
	// plan, an earlier decision, the receipt of the application, or a refusal that answers a request.
	hedgePattern = regexp.MustCompile(`.*([上已现转，]报|提请|报[请送])[^，经]{0,10}(审批|审核|审定|决定|批准).*|` +
		`[^，]*(如[果有不对未需您你]|若|拟|是否|将|待|尚|须|初[审步核]|部分|的，|[准意过]以?后|未经|[逾过]期|否则|此前|撤[销回]|终止|停[发止]|` +
		`(^|[^予]|准予)受理|补正|不予(公开|处罚|立案|提供|退)).*|^..已同意$`)
	DenialPattern = regexp.MustCompile(`(不|未|没有|无法|难以)[能获得予被以作]*(批准|同意|通过|核准|准予|安排|考虑|录[取用])|不予|驳回|拒绝|退件|无法办理|不符合.{0,8}条件`)
	grantPattern  = regexp.MustCompile(
		`(已经?|现|决定|予以?|获得?|被|关于|审[批核]|，|^)(批准|同意|核准)|(批准|同意)[您你该]|准予|获批|` +
			`(审[批核查]|申请|已经?|^)通过(审|，|$)|(决定|确认|现|予以)(给予|发放|救助|补助|资助|报销|许可)|` +
			`批准决定|(批准|许可|同意|发放|领取|录用)(通知|证|书|公告)|^已?(发放|报销|支付|付款|准假)中?$|^在保$|[已现]予备案|兹证明|已被?录[取用]`,
	)
)

// ReadDecision finds the first of the texts that announces a decision, and returns MeansConsent or MeansRefusal. It
// returns "" if that text announces both, or if no text announces either.
func ReadDecision(texts ...string) Meaning {
	for _, text := range texts {
		var found []Meaning
		for _, sentence := range sentencePattern.FindAllString(text, -1) {
			switch sentence = hedgePattern.ReplaceAllString(sentence, ""); {
			case DenialPattern.MatchString(sentence):
				found = append(found, MeansRefusal)
			case grantPattern.MatchString(sentence):
				found = append(found, MeansConsent)
			}
		}
		if found = slices.Compact(found); len(found) > 0 {
			return Meaning(phrase.If(len(found) == 1, string(found[0])))
		}
	}
	return ""
}
