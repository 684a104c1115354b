package sim

import "strings"

// PaymentWarnings returns the reasons with which the auditor's list of warned payments has a case, or "".
func PaymentWarnings(c *Case) string {
	var page struct {
		Items []struct {
			Number  string
			Reasons []string `json:"payment_warnings"`
		}
	}
	c.Decode(c.W.Auditor.Get("/cases?altered=warned_payment&limit=200").Must().Body, &page)
	for _, row := range page.Items {
		if row.Number == c.Number {
			return strings.Join(row.Reasons, "\n")
		}
	}
	return ""
}
