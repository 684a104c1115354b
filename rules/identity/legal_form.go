package identity

import "strings"

// nonEnterprises names organisations that are no enterprises by the start of their credit code: the registering
// authority, then the category (GB 32100-2015, amendment 1). Longer prefixes come first.
var nonEnterprises = []struct{ prefix, name string }{
	{"11", "机关"},
	{"12", "事业单位"},
	{"13", "群众团体"},
	{"1", "机构编制部门登记的单位"},
	{"2", "外国常驻机构"},
	{"4", "外国在华文化机构"},
	{"5", "社会组织"},
	{"6", "境外旅游部门常驻机构"},
	{"7", "宗教场所或者院校"},
	{"8", "工会"},
	{"A", "军队单位"},
}

// NonEnterpriseKind returns the Chinese name of an organisation's kind if its credit code shows that it is no
// enterprise, such as 社会组织. It is empty for an enterprise, for an invalid code, and where the code does not decide
// it (see IsEnterprise).
func NonEnterpriseKind(typed string) string {
	code, valid := CreditCode(typed)
	for _, kind := range nonEnterprises {
		if valid && strings.HasPrefix(code, kind.prefix) {
			return kind.name
		}
	}
	return ""
}

// IsEnterprise reports whether a credit code is that of an enterprise or a sole trader (个体工商户). Law
// firms, cooperatives and rural collectives are neither enterprises nor named by NonEnterpriseKind:
// authorities differ about them.
func IsEnterprise(typed string) bool {
	code, valid := CreditCode(typed)
	return valid && (strings.HasPrefix(code, "91") || strings.HasPrefix(code, "92"))
}
