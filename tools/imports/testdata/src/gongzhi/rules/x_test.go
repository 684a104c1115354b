package rules

import _ "gongzhi/internal/store" // a test may join what the product keeps apart
