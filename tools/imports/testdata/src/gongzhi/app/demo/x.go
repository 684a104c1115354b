package demo

import _ "gongzhi/procedure/admission"
