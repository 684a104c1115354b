package calendar

// The years of a day that people may type. They hold every birth date and every term, and keep a slip of the hand and 9999-12-31 for
// "no end" away from deadlines and timers. What is stored is read without them.
const (
	MinTypedYear = 1900
	MaxTypedYear = 2099
)

// CodeRange refuses a day outside those years.
const CodeRange = "calendar.date_out_of_range"

// CheckTyped refuses, with CodeRange, a text that is a day outside the years that people may type. Any other text passes: whether it
// is a day at all is for ParseDate to say.
func CheckTyped(s string) error {
	if d, err := ParseDate(s); err == nil && (d.Year < MinTypedYear || d.Year > MaxTypedYear) {
		return refuse(CodeRange, "日期须在 %d 年至 %d 年之间，请核对年份", MinTypedYear, MaxTypedYear)
	}
	return nil
}

// ParseTyped is ParseDate for a day that somebody has typed: it also fails as CheckTyped does.
func ParseTyped(s string) (Date, error) {
	if err := CheckTyped(s); err != nil {
		return Date{}, err
	}
	return ParseDate(s)
}
