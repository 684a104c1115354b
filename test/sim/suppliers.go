package sim

import (
	"fmt"
	"strings"
)

// Supplier is a firm or a social organisation. It gets an account on /gys when it first needs one.
type Supplier struct {
	Name, Code string
	Small      bool
	Client     *Client // nil until it has signed in
}

// SupplierNames are the beginnings of the names of the world's suppliers.
var SupplierNames = []string{"安康养老", "暖阳社工", "邻里家政", "春晖助残", "青禾教育", "同心文体", "和悦照护", "启明物业"}

// Suppliers are the organisations of the world. Two are social organisations, and in some worlds two have one name.
func (w *World) Suppliers() []*Supplier {
	if all, made := w.Memory["suppliers"].([]*Supplier); made {
		return all
	}

	var all []*Supplier
	for i, name := range SupplierNames {
		s := &Supplier{Name: name + "服务中心", Code: CreditCode(i), Small: w.Chance(40)}
		if i == 3 || i == 5 {
			s.Code, s.Small = withCheckDigit(fmt.Sprintf("52510100MJ%07d", i+1)), false
		}
		all = append(all, s)
	}

	if w.Chance(10) {
		all[1].Name = all[0].Name
	}
	w.Memory["suppliers"] = all
	return all
}

// Social tells whether the civil affairs department has registered the organisation (GB 32100-2015).
func (s *Supplier) Social() bool { return s.Code[0] == '5' }

// CreditCode is the n-th valid 统一社会信用代码 of an enterprise (GB 32100-2015).
func CreditCode(n int) string { return withCheckDigit(fmt.Sprintf("91510100MA%07d", n+1)) }

func withCheckDigit(code string) string {
	const digits = "0123456789ABCDEFGHJKLMNPQRTUWXY"
	sum, weight := 0, 1
	for _, c := range code {
		sum, weight = sum+strings.IndexRune(digits, c)*weight, weight*3%31
	}
	return code + string(digits[(31-sum%31)%31])
}
