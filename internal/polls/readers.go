package polls

import "gongzhi/internal/procedure"

// NameChoiceReaders names, for the voters in a version, everybody who can read their choice: the organisers, the
// witnesses and the auditor.
func NameChoiceReaders(v procedure.StepsVersion) string {
	return "社区书记和主任、业委会、监票人、" + NameStreetReader(v) + "和审计"
}

// NameStreetReader names, for the voters in a version, who at the street can read their choice.
func NameStreetReader(v procedure.StepsVersion) string {
	if Versions.Of(v).Has(WholeStreetIsNamed) {
		return "街道"
	}
	return procedure.StreetOffice.Title()
}
