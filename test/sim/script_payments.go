package sim

import "gongzhi/internal/payments"

// PaymentsOf returns the payments that a case records, as a reader sees them.
func PaymentsOf(c *Case, reader *Actor) []payments.Row {
	var list struct{ Items []payments.Row }
	reader.Get("/cases/" + c.Number + "/payments").Into(&list)
	return list.Items
}
