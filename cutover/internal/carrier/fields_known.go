package carrier

import "strings"

// knownFields are the field names that each carrier documents for a port-in order, whether or not
// they are read. TestSpecs in package fetch compares them with the carriers' OpenAPI files.
var knownFields = map[string][]string{
	"bandwidth": strings.Fields(`
		AccountId AccountNumber ActualFOCDate ActualFocDate AddressId AddressLine2 AddressType AlternateSpid BillingTelephoneNumber
		BillingType BulkPortinOrderId BusinessName City Code CompanyName Country CountryCodeA3 County CustomerOrderId Description
		EarliestEstimate Error ErrorList Errors FirstName HouseNumber HousePrefix HouseSuffix Internal LastModifiedBy LastModifiedDate
		LastName Latitude ListOfPhoneNumbers LnpOrderResponse LoaAuthorizingPerson Longitude LosingCarrierIsWireless LosingCarrierName
		LosingCarrierSPID MiddleInitial Name NewBillingTelephoneNumber OrderCreateDate OrderId PON PartialPort PeerId PhoneNumber
		PhoneNumberType PinNumber PlusFour PortType PostDirectional PreDirectional ProcessingStatus RequestedFocDate ResetAddressFields
		RespOrgException RocRequired ServiceAddress SiteId StateCode Status StreetName StreetSuffix Subscriber SubscriberType
		TargetRespOrgId TelephoneNumbers Tn TnAttribute TnAttributes TollFreePortType TollFreeValidationErrors TollFreeValidationStatus
		Triggered VatNumber VendorName WirelessInfo Zip userId`),
	"sinch": strings.Fields(`
		accountNum accountPhoneNumber activateUser activatedDate appId authorizingDate authorizingName city confirmedDate countryCode
		createdBy createdDate createdTime customerOrderReference description desiredPortDate desiredPortSchedule desiredPortTime
		desiredPortTimeZone documentName documents e911 endUser enhCity enhLocation enhPostalCode enhPostalCodePlusFour enhState
		enhStreetInfo enhStreetNum excludedFeatures exclusionDate exclusionReason existingPortOutPin featureName features focDate id
		loaAttachmentDate loaUploadedBy location locationType1 locationType2 locationType3 locationValue1 locationValue2 locationValue3
		name newPortOutPin note notes onDemandActivation phoneNumber phoneNumberGroup phoneNumbers portOutInfo postalCode
		postalCodePlusFour rejectReason resellerName serviceId smsAppId smsConfiguration state status streetInfo streetName streetNum
		streetPostDir streetPreDir streetType trunkId type typeOfService voiceConfiguration zipCode`),
	"telnyx": strings.Fields(`
		account_number activation_settings activation_status activation_type additional_steps admin administrative_area auth_person_name
		billing_group_id billing_phone_number business_identifier code connection_id country_code created_at customer_group_reference
		customer_reference data description details documents emergency_address_id enable_messaging end_user entity_name extended_address
		fast_port_eligible field_type field_value foc_datetime_actual foc_datetime_requested id invoice loa locality location messaging
		messaging_capable messaging_port_completed messaging_port_status messaging_profile_id meta misc new_billing_phone_number
		old_service_provider_ocn page_number page_size parent_support_key phone_number phone_number_configuration phone_number_type
		phone_numbers phone_numbers_url pin_passcode portability_status porting_order_id porting_order_status porting_phone_numbers_count
		postal_code record_type remaining_numbers_action requirement_type_id requirements requirements_met requirements_status status
		street_address support_key tags tax_identifier total_pages total_results type updated_at user_comment user_feedback user_id
		user_rating value webhook_url`),
	"twilio": strings.Fields(`
		account_number account_sid account_telephone_number address address_sid authorized_representative authorized_representative_email
		authorized_representative_katakana auto_cancel_approval_numbers building bundle_sid city country customer_name customer_type
		date_created documents external_porting_vendor_phone_number_id katakana_name losing_carrier_information not_portability_reason
		not_portability_reason_code notification_emails number_type order_cancellation_reason phone_number phone_numbers port_date
		port_in_phone_number_sid port_in_phone_number_status port_in_request_sid port_in_request_status portability_advance_carrier
		portable rejection_reason rejection_reason_code signature_request_url state status_last_time_updated_timestamp street street_2
		sub_municipality support_ticket_id target_port_in_date target_port_in_time_range_end target_port_in_time_range_start url zip`),
}
